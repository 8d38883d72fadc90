import type { Benchmark } from "../benchmark.js";
import { ratio } from "../results/ratio.js";
import { type Cell, figure } from "../results/table.js";
import { allocatedBytes, usedBytes } from "../storage/disk.js";
import { TaskServer } from "../storage/task-server.js";
import { measureTable } from "../storage/task-table.js";
import { MEMBERS_PER_SPACE, Tasks, TASKS_PER_SPACE } from "../storage/tasks.js";
import { POSTGRESQL } from "../systems/postgresql.js";
import { isWanted } from "../systems/start.js";
import { isInstalled, leftOut } from "../systems/system.js";

const HEAD = ["stored as", "ratio to the JSON", "bytes per record", "MB"];

export const storage: Benchmark = {
  name: "storage",
  title: "The size of a record",
  method: `One server. End users insert records of six fields into all spaces at once, and then edit one or two fields in half of them. A space has ${MEMBERS_PER_SPACE} members, whose names are UUIDs. The data folder is measured while the server runs, in allocated blocks, with its journal and the room that it reserves for coming writes. These two depend on the speed of the writes. The next row leaves them out, and is measured after a stop. PostgreSQL gets the same writes in the same order, in a table \`(space, id, doc jsonb)\` with a primary key. It keeps no author, time or version for each field.`,
  run: async (run) => {
    const { quick, records = quick ? 500 : 100_000 } = run.settings;
    const tasks = new Tasks(records, quick ? 50 : TASKS_PER_SPACE);
    const jsonBytes = tasks.jsonBytes();
    const row = (title: string, bytes: number): Cell[] => {
      const perRecord = bytes / tasks.count;
      return [title, ratio([perRecord], [jsonBytes]), perRecord, bytes / 1e6];
    };
    const server = await TaskServer.start(run, tasks);
    const folderBytes = allocatedBytes(server.dataDir);
    const plain = await server.backUp("plain");
    const compressed = await server.backUp("compressed", "--compress");
    await server.stop();
    const rows = [
      row("JSON, with the id", jsonBytes * tasks.count),
      row("vclock, data folder", folderBytes),
      row("vclock, without journal and reserve", usedBytes(server.dataDir)),
      row("vclock, backup", allocatedBytes(plain)),
      row("vclock, compressed backup", allocatedBytes(compressed)),
    ];
    const notes = [`${figure(tasks.count)} records in ${figure(tasks.spaces.length)} spaces`];
    if (!isWanted(run.settings, POSTGRESQL.name)) return { head: HEAD, rows, notes };
    if (!isInstalled(POSTGRESQL))
      return { head: HEAD, rows, notes: [...notes, leftOut(POSTGRESQL)] };
    const { version, tableBytes, walBytes } = await measureTable(run, tasks);
    rows.push(row("PostgreSQL, table and index", tableBytes));
    notes.push(
      `PostgreSQL ${version}. Its write-ahead log takes another ${figure(walBytes / 1e6)} MB.`,
    );
    return { head: HEAD, rows, notes };
  },
};
