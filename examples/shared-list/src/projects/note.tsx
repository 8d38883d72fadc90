import { EditorView, keymap, placeholder } from "@codemirror/view";
import { useStatus } from "@vclock/local/react";
import { syncAwareness, syncDoc } from "@vclock/local/yjs";
import { type ReactNode, useEffect, useRef } from "react";
import { yCollab, yUndoManagerKeymap } from "y-codemirror.next";
import { Awareness } from "y-protocols/awareness";
import { Doc } from "yjs";
import type { Project } from "../sync.js";
import { nameOf } from "../ui/format.js";
import { toast } from "../ui/toast.js";

/** Text that several users can type in at once, each with a cursor. Yjs merges their edits. */
export function Note({ project }: { project: Project }): ReactNode {
  const { local } = project;
  const prefix = `${project.space.prefix}note/`;
  const parent = useRef<HTMLDivElement>(null);
  // A rejected edit stays in its document, so the note reopens without it.
  const isEditable = useStatus(local).rejected === 0 && project.canWrite;
  useEffect(() => {
    const doc = new Doc();
    const awareness = new Awareness(doc);
    const editor = createEditor(parent.current as Element, awareness, isEditable);
    syncDoc(local, prefix, doc).onStatus(({ error }) => error && toast(error.message));
    syncAwareness(local, prefix, awareness, { nameOf });
    return () => {
      editor.destroy();
      doc.destroy();
    };
  }, [local, prefix, isEditable]);
  return (
    <section className="note card">
      <h2>Note</h2>
      <div ref={parent} />
    </section>
  );
}

function createEditor(parent: Element, awareness: Awareness, isEditable: boolean): EditorView {
  const extensions = [
    yCollab(awareness.doc.getText(), awareness),
    EditorView.editable.of(isEditable),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ "aria-label": "Note" }),
    isEditable ? [keymap.of(yUndoManagerKeymap), placeholder("Write something together…")] : [],
  ];
  return new EditorView({ parent, extensions });
}
