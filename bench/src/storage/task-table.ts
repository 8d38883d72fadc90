/** The same tasks in PostgreSQL, each as one `jsonb` value. */
import type { Run } from "../benchmark.js";
import { startPostgreSql } from "../systems/postgresql.js";
import type { Tasks } from "./tasks.js";

export interface TableSize {
  readonly version: string;
  /** With its index. */
  readonly tableBytes: number;
  readonly walBytes: number;
}

export async function measureTable({ workspace, progress }: Run, tasks: Tasks): Promise<TableSize> {
  progress("writing the records to PostgreSQL");
  const { version, query, stop } = await startPostgreSql(workspace);
  await query(statementsOf(tasks));
  const rows = Number(await query(["select count(*) from tasks"]));
  if (rows !== tasks.count) throw new Error(`PostgreSQL has ${rows} of ${tasks.count} records`);
  const tableBytes = Number(await query(["select pg_total_relation_size('tasks')"]));
  const walBytes = Number(await query(["select sum(size) from pg_ls_waldir()"]));
  await stop();
  return { version, tableBytes, walBytes };
}

/** No text of a task has a quote, so none is escaped. */
function* statementsOf(tasks: Tasks): Generator<string> {
  // This saves a sync for each statement, and changes no size.
  yield "set synchronous_commit = off";
  yield "create table tasks (space text, id text, doc jsonb, primary key (space, id))";
  for (const { space, id, fields } of tasks.inserts())
    yield `insert into tasks values ('${space.prefix}', '${id}', '${JSON.stringify(fields)}')`;
  for (const { space, id, fields } of tasks.edits())
    yield `update tasks set doc = doc || '${JSON.stringify(fields)}' where space = '${space.prefix}' and id = '${id}'`;
}
