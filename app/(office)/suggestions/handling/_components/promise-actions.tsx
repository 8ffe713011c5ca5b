import { isOpenPromise, yearToCarryInto } from "@/lib/deputies/replies/rules/state"
import type { Handling, ReplyPromise } from "@/lib/deputies/replies/schema/handling"
import { CarryDialog, ReportDialog } from "./promise-dialogs"

/** What the desk can do with an open promise: enter a report, and carry it on. */
export function PromiseActions({
  handling,
  promise,
  today,
}: {
  handling: Handling
  promise: ReplyPromise
  today: string
}) {
  if (!isOpenPromise(promise) || handling.endedOn !== "") return null
  const { id, text, dueOn, carriedTo } = promise
  const given = { assignmentId: handling.id, promise: { id, text, dueOn, carriedTo } }
  return (
    <>
      <ReportDialog {...given} today={today} />
      <CarryDialog {...given} year={yearToCarryInto(promise, handling.item.year, today)} />
    </>
  )
}
