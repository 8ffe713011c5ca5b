import QRCode from "qrcode"
import type { z } from "zod"
import { linkPath, linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { isHere, occasionsOfEvent } from "@/lib/core/presence/rules/is-here"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportPaper } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { bookFor, headCountsOf, registerWords } from "../queries/book"
import { readLog } from "../queries/log"
import { asWearers, badgeFace, badgeMark } from "../rules/badges"
import { checkInCode } from "../rules/codes"
import { headCountPaper, reconciliationTables, rollSubtitle, statisticsPaper } from "../rules/papers"
import type { attendancePaperInput } from "../schema/inputs"

type Printed = Promise<Outcome<PrintedFile, PrintRefusal>>

/** Badges with the check-in code of everybody who is not away for the rest of the event, or of one person. Only for those who may issue links; missing ones are made. */
async function printBadges(actor: UserActor, eventId: string, only: string, when: PrintMoment): Printed {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  const { presence, meetings } = await stateOfEvent(eventId)
  const rest = occasionsOfEvent(access.event, meetings, when.now)
  const people = asWearers(
    stillListed(await groupedPeople(eventId)),
    await meetingPlansOf(eventId),
    access.event,
  ).filter(({ id }) => (only ? id === only : isHere(presence, id, rest)))
  if (people.length === 0) return refuse({ code: "nothing_to_print" })
  const ids = people.map(({ id }) => id)
  const links = await linkTokensFor(actor, eventId, ids)
  if (!links.ok) return links
  const tokens = new Map(links.value.map((link) => [link.participationId, link.path.slice(linkPath("").length)]))
  const t = wordsFor(when.locale, "attendance")
  const badges = await Promise.all(
    people.map(async (person) => {
      const { category, name, line } = badgeFace(person)
      const code = checkInCode(linkTokenHash(tokens.get(person.id) ?? ""))
      return {
        title: t(`badge.${category}`, { assembly: assemblyOf(access.event) }),
        name,
        line,
        code,
        qr: await QRCode.toString(code, { type: "svg", margin: 0 }),
      }
    }),
  )
  const report: ReportPaper = {
    title: t("paper.badges"),
    subtitle: "",
    blocks: [{ kind: "badges", event: access.event.title, badges }],
  }
  // The join leaves out whoever was taken off the list meanwhile.
  const onceMade = () => db().$executeRaw`
    INSERT INTO "PrintedBadge" SELECT id, mark FROM unnest(${ids}::text[], ${people.map(badgeMark)}::text[]) AS made(id, mark)
    JOIN "Participation" USING (id) ON CONFLICT ("participationId") DO UPDATE SET mark = excluded.mark`
  return handOutReport(actor, access.event, { report, people: ids, onceMade }, when)
}

/** A paper of the register. Refusals: no_such_event, nothing_to_print, and those of `handOutReport`. */
export async function printAttendance(
  actor: UserActor,
  { eventId, meeting, paper, person, number, format }: z.output<typeof attendancePaperInput>,
  when: PrintMoment,
): Printed {
  if (paper === "badges") return printBadges(actor, eventId, person, when)
  const input = { eventId, meetingId: meeting }
  const book = await bookFor(actor, input, when.now)
  if (!book) return refuse({ code: "no_such_event" })
  const { event, roll, lines } = book
  const words = registerWords(when.locale)
  if (paper === "count") {
    const frozen = (await headCountsOf(input)).find((count) => count.number === number)
    const plan = frozen && (await publishedPlan(db(), eventId, frozen.versionNumber))
    if (!frozen || !plan) return refuse({ code: "nothing_to_print" })
    const { excused, missing, out } = frozen.figures
    const later = await readLog(meeting, frozen.lastEntry)
    const report = headCountPaper(roll, frozen, displayNames(plan.people, roll.assembly), later.entries, words)
    return handOutReport(
      actor,
      event,
      { report, format, people: [...excused, ...missing, ...out], version: frozen.versionNumber },
      when,
    )
  }
  const report =
    paper === "statistics"
      ? statisticsPaper(roll, lines, words)
      : {
          title: words.t("paper.reconciliation"),
          subtitle: rollSubtitle(roll, when.locale),
          landscape: true,
          blocks: reconciliationTables(roll, lines, words),
        }
  return handOutReport(
    actor,
    event,
    { report, format, people: lines.map(({ person }) => person.id), version: roll.version },
    when,
  )
}
