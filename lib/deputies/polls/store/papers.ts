import type { z } from "zod"
import { rollFor } from "@/lib/day/attendance/queries/book"
import { rollSubtitle } from "@/lib/day/attendance/rules/papers"
import { mayTypeSheets } from "@/lib/day/votes/policy"
import { paperLook } from "@/lib/day/votes/rules/papers"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { pollsOf, pollWords } from "../queries/polls"
import { paperName, papersOfPoll, pollBlocks } from "../rules/papers"
import { pollTitle } from "../rules/sentences"
import type { pollPaperInput } from "../schema/inputs"

/** A paper of a poll. A result is printed only when it adds up. Refusals: no_such_event, nothing_to_print. */
export async function printPoll(
  actor: UserActor,
  { eventId, meeting: meetingId, paper, id }: z.output<typeof pollPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await rollFor(actor, { eventId, meetingId }, when.now)
  if (!found || !mayTypeSheets(actor, found.membership)) return refuse({ code: "no_such_event" })
  const poll = (await pollsOf({ eventId, meetingId })).find((other) => other.id === id)
  if (!poll || !papersOfPoll(poll).includes(paper)) return refuse({ code: "nothing_to_print" })
  const words = pollWords(when.locale)
  const report = {
    title: `${pollTitle(poll, words.t)} · ${paperName(poll, paper, words)}`,
    subtitle: rollSubtitle(found.roll, when.locale),
    blocks: pollBlocks(poll, paper, words),
    ...paperLook(poll, paper === "ballot", words.votes),
  }
  return handOutReport(actor, found.event, { report, people: [], version: found.roll.version }, when)
}
