import type { Worded } from "@/lib/kernel/worded"
import type { Several } from "./lines"

/** One thing that a late change needs, and whether it has been done. `key` tells the lines of a change apart. */
export type ProgressLine = { readonly key: string; readonly done: boolean } & (
  | { readonly step: "written" | "notProposed" | "withdrawn" | "checked" | "toPublish" | "papers" }
  | { readonly step: "toCheck"; readonly checkers: readonly string[] }
  | { readonly step: "returned" | "wrong"; readonly reason: string }
  /** `seconds`: from the confirmation to the publication. */
  | { readonly step: "published"; readonly number: number; readonly seconds: number }
  /** `unseen`: who has neither opened their page since, nor answered. */
  | { readonly step: "told"; readonly count: number; readonly unseen: Several }
  /** What a noun's answer has left to do. `page`: where in the event it is done. */
  | { readonly step: "answer"; readonly words: Worded; readonly page?: string }
) & {
    /** Who did it, or has to; undefined or "" when nobody is named. */
    readonly by?: string
  }
