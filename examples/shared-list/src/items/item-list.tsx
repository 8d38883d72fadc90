import { type ReactNode, useState } from "react";
import type { Project } from "../sync.js";
import { ItemForm } from "./item-form.js";
import { ItemRow } from "./item-row.js";
import { Toolbar } from "./toolbar.js";
import { type Query, useItems } from "./use-items.js";

const PAGE = 50;

export function ItemList({ project }: { project: Project }): ReactNode {
  const [query, setQuery] = useState<Query>({ filter: "All", order: "Newest", search: "" });
  const [limit, setLimit] = useState(PAGE);
  const [opened, setOpened] = useState<string>();
  // One more than is shown tells whether there are more.
  const { records: items = [], isComplete } = useItems(project, query, limit + 1);
  const add = (form: FormData): void =>
    void project.items.insert({ title: form.get("title") as string });
  return (
    <section className="items" aria-label="Items">
      {project.canWrite && (
        <form className="row" action={add}>
          <input name="title" aria-label="New item" placeholder="Add an item…" required />
          <button className="primary">Add</button>
        </form>
      )}
      <Toolbar query={query} onChange={setQuery} />
      <ul className="card">
        {items.slice(0, limit).map((item) => (
          <ItemRow key={item.id} project={project} item={item} onOpen={() => setOpened(item.id)} />
        ))}
      </ul>
      {items.length === 0 && (
        <p className="empty">{isComplete ? "No items to show." : "Loading…"}</p>
      )}
      {items.length > limit && <button onClick={() => setLimit(limit + PAGE)}>Show more</button>}
      {opened && <ItemForm project={project} id={opened} onClose={() => setOpened(undefined)} />}
    </section>
  );
}
