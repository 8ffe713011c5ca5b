import type { Answer, Change } from "@/lib/core/contracts/change"
import { kindsOf } from "@/lib/core/contracts/change-kinds"
import type { Tx } from "@/lib/platform/db"
import { respondersTo } from "@/lib/workflows/publishing/queries/responders"
import type { ChangeInput } from "../schema"
import type { AnswerPart } from "../schema/lines"

export type GivenAnswer = AnswerPart & Answer

/** The answers of those who have something to say of a change: either those that come before the seats, or the others. */
export async function askNouns(
  change: Omit<Change, "chosen">,
  {
    beforeSeats,
    chosen,
    unasked,
  }: { beforeSeats: boolean; chosen: ChangeInput["answers"]; unasked?: readonly string[] },
  tx: Tx,
): Promise<GivenAnswer[]> {
  const given: GivenAnswer[] = []
  for (const [by, responder] of respondersTo(kindsOf(change))) {
    if ((responder.beforeSeats ?? false) !== beforeSeats || unasked?.includes(by)) continue
    // It has followed the absence at once, and must not find that difference again.
    const before = change.absence && responder.comparesAll ? change.after : change.before
    const answer = await responder.answer(
      { ...change, before, chosen: (key) => chosen[`${responder.noun}:${key}`] },
      tx,
    )
    if (answer.lines.length > 0) given.push({ ...answer, by, title: responder.title() })
  }
  return given
}
