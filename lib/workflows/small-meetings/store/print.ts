import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { documentInput } from "@/lib/session/documents/schema"
import { type PrintedFile, type PrintRefusal, printTogether } from "@/lib/session/documents/store/print"
import { hasUnitPlaces } from "@/lib/workflows/placeholders/queries"
import { smallMeetingFor } from "../queries/meeting"
import { MOST_ON_A4 } from "../rules/seating-defaults"

/** 全部印制: seat chart, name cards and sign-in sheet of a small meeting as it stands, in one PDF. */
export async function printMeetingPapers(
  actor: UserActor,
  meetingId: string,
  when: { now: Date; locale: Locale },
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const small = await smallMeetingFor(actor, meetingId)
  if (!small) return refuse({ code: "nothing_to_print" })
  const size = (await db().seatAssignment.count({ where: { plan: { meetingId } } })) <= MOST_ON_A4 ? "a4" : "a3"
  const posts = (await hasUnitPlaces(small.event.id)) ? "all" : "none"
  const asks = ["seat-chart", "name-cards", "sign-in"].map((kind) =>
    documentInput.parse({
      kind,
      meeting: meetingId,
      version: "draft",
      size,
      posts: kind === "sign-in" ? "none" : posts,
    }),
  )
  const title = (): string => wordsFor(when.locale, "smallMeetings")("page.papersFile", { title: small.meeting.title })
  const together = { subjectId: meetingId, version: "draft", people: [], asks, title } as const
  return printTogether(actor, small.event.id, together, when)
}
