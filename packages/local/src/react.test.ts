/** The types of the hooks. The type check of this package compiles them. */
import { expectTypeOf, it } from "vitest";
import type { useConflicts, useDraft, useRecordList, useRecords } from "./react.js";
import type {
  CollectionAcrossSpaces,
  Draft,
  LeftOutSpace,
  SpaceList,
  LocalCollection,
  RecordQuery,
  StoredRecord,
} from "./records.js";
import type { Spaces } from "./spaces.js";

type Todo = { title: string };
type Todos = LocalCollection<Todo>;
type List = readonly StoredRecord<Todo>[] | undefined;

it("keeps the types of earlier calls", () => {
  expectTypeOf((use: typeof useRecords, todos: Todos, query?: RecordQuery<Todo>) => [
    use(todos),
    use(todos, query, []),
    use(todos, { where: ({ title }) => title.startsWith("a") }),
    use<Todo, Todo>(undefined, { orderBy: ({ title }) => title.length }),
  ]).returns.toEqualTypeOf<List[]>();
  expectTypeOf<ReturnType<typeof useRecords<Todo, Todo>>>().toEqualTypeOf<List>();
  expectTypeOf<ReturnType<typeof useConflicts<Todo, Todo>>>().toEqualTypeOf<List>();
});

it("does not promise the types of an invalid record", () => {
  type Hooks = [typeof useRecords, typeof useRecordList, typeof useConflicts];
  expectTypeOf(([records, list, conflicts]: Hooks, todos: Todos) => {
    const query = { includeInvalid: true } as const;
    for (const all of [records(todos, query), list(todos, query).records, conflicts(todos, query)])
      for (const todo of all ?? []) {
        expectTypeOf(todo.title).toBeUnknown();
        if (todo.$invalid === undefined) expectTypeOf(todo.title).toBeString();
      }
    const wider = { limit: 5, includeInvalid: true };
    // @ts-expect-error: the result may have invalid records
    records(todos, wider) satisfies List;
  }).toBeFunction();
});

it("has no draft until the record is read", () => {
  expectTypeOf<ReturnType<typeof useDraft<Todo, Todo>>>().toEqualTypeOf<
    Draft<Todo> | null | undefined
  >();
});

it("types a list across spaces, whose records their collections accept", () => {
  expectTypeOf<Spaces>().toExtend<SpaceList>();
  expectTypeOf((use: typeof useRecordList, todos: CollectionAcrossSpaces<Todo>) => {
    const { records = [], leftOut } = use(todos, { where: ({ $space, title }) => $space > title });
    for (const todo of records) void todos.collectionOf(todo).update(todo, { title: "milk" });
    return leftOut;
  }).returns.toEqualTypeOf<readonly LeftOutSpace[]>();
});
