import type { BeforeCopy } from "@/lib/core/contracts/before-copy"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { beforeCopy as lateChange } from "@/lib/workflows/late-change/queries/before-copy"

/** What a noun takes out of an event before it is copied for another time. */
export const BEFORE_COPY: ByNoun<BeforeCopy> = {
  "late-change": lateChange,
}
