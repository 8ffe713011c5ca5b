import type { Several } from "./lines"

/** One thing that a late change needs, and whether it has been done. `key` tells the lines of a change apart. */
export type ProgressLine = { readonly key: string; readonly done: boolean } & (
  | { readonly code: "written" | "notProposed" | "withdrawn" | "checked" | "toPublish" | "papers" }
  | { readonly code: "toCheck"; readonly checkers: readonly string[] }
  | { readonly code: "returned" | "wrong"; readonly reason: string }
  /** `seconds`: from the confirmation to the publication. */
  | { readonly code: "published"; readonly number: number; readonly seconds: number }
  /** `unseen`: who has neither opened their page since, nor answered. */
  | { readonly code: "told"; readonly count: number; readonly unseen: Several }
  | { readonly code: "task" | "handOver"; readonly title: string }
  | { readonly code: "instead"; readonly title: string; readonly role: "CHAIR" | "SPEAK" }
) & {
    /** Who did it, or has to; undefined or "" when nobody is named. */
    readonly by?: string
  }
