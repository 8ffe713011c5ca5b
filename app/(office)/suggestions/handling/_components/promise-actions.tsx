import { useTranslations } from "next-intl"
import { otherPromises } from "@/lib/deputies/replies/rules/merged"
import { isOpenPromise, yearToCarryInto } from "@/lib/deputies/replies/rules/state"
import { reportTicks } from "@/lib/deputies/replies/rules/words"
import type { Handling, ReplyPromise } from "@/lib/deputies/replies/schema/handling"
import { CarryDialog, ReportDialog } from "./promise-dialogs"

/** What the desk can do with an open promise: enter a report, and carry it on. */
export function PromiseActions({
  handling,
  promise,
  parts,
  today,
}: {
  handling: Handling
  promise: ReplyPromise
  /** Those of merged items are among them. */
  parts: readonly Handling[]
  today: string
}) {
  const t = useTranslations("replies")
  if (!isOpenPromise(promise) || handling.endedOn !== "") return null
  const { id, text, dueOn, carriedTo } = promise
  const given = { assignmentId: handling.id, promise: { id, text, dueOn, carriedTo } }
  return (
    <>
      <ReportDialog {...given} today={today} ticks={reportTicks(otherPromises(handling, promise, parts), t)} />
      <CarryDialog {...given} year={yearToCarryInto(promise, handling.item.year, today)} />
    </>
  )
}
