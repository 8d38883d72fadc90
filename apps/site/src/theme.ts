/** TypeDoc's own theme, with documents at the paths of their files and grouped in sections. */
import {
  DefaultTheme,
  type DocumentReflection,
  type NavigationElement,
  type PageEvent,
  type ProjectReflection,
  ReflectionKind,
  type RouterTarget,
  StructureRouter,
} from "typedoc";

/** What each document's `frontmatter` has. */
export interface Placement {
  readonly section: string;
  /** Its path in the repository, without `.md`. */
  readonly path: string;
}

const placementOf = (document: DocumentReflection): Placement =>
  document.frontmatter as unknown as Placement;

export class SiteRouter extends StructureRouter {
  override getIdealBaseName(target: RouterTarget): string {
    const document = target as DocumentReflection;
    return document.kind === ReflectionKind.Document
      ? placementOf(document).path
      : super.getIdealBaseName(document);
  }
}

export class SiteTheme extends DefaultTheme {
  /**
   * Adds what screen readers and keyboards need: landmarks, tables that can be scrolled, and no
   * empty headers in them.
   */
  override render(page: PageEvent): string {
    return super
      .render(page)
      .replace('<div class="col-content"', '<div role="main" class="col-content"')
      .replace('<div class="page-menu"', '<div role="complementary" class="page-menu"')
      .replaceAll("<table>", '<table tabindex="0">')
      .replaceAll("<th></th>", "<td></td>");
  }

  override buildNavigation(project: ProjectReflection): NavigationElement[] {
    const sections = new Map<string, NavigationElement[]>();
    for (const document of project.documents ?? []) {
      const { section } = placementOf(document);
      const element = {
        text: document.name,
        path: this.router.getFullUrl(document),
        kind: document.kind,
      };
      sections.set(section, [...(sections.get(section) ?? []), element]);
    }
    const api = super
      .buildNavigation(project)
      .flatMap(({ children = [] }) => children)
      .filter(({ kind }) => kind !== ReflectionKind.Document);
    return [...sections, ["API", api] as const].map(([text, children]) => ({ text, children }));
  }
}
