/** The records of an inspection app, for the benchmark `year`. Pages import this file too. */
import { z } from "zod";

export const FindingSchema = z.object({
  inspection: z.string(),
  title: z.string().min(1),
  status: z.enum(["open", "fixed", "accepted"]).default("open"),
  assignee: z.string().optional(),
  due: z.string(),
  updatedAt: z.number(),
});
export const CommentSchema = z.object({ finding: z.string(), text: z.string().min(1) });

export type Finding = z.infer<typeof FindingSchema> & { readonly id: string };
export type Comment = z.infer<typeof CommentSchema> & { readonly id: string };

/** The records of one space. */
export interface Project {
  readonly prefix: string;
  readonly findings: readonly Finding[];
  readonly comments: readonly Comment[];
}

/** What a page needs to open a user's copy. */
export interface Account {
  readonly subject: string;
  readonly token: string;
  /** The option of `openSpaces`. */
  readonly sync?: "opened";
}

/** The queries that both vclock and Dexie answer. */
export type Question =
  | { readonly type: "search"; readonly text: string }
  | { readonly type: "children"; readonly inspection: string }
  | { readonly type: "sorted"; readonly limit: number };

export function mentions(finding: { readonly title: string }, text: string): boolean {
  return finding.title.toLowerCase().includes(text);
}
