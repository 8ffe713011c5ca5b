import type { z } from "zod"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { listedPeople } from "@/lib/core/people/queries/participants"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"
import { refuse } from "@/lib/kernel/outcome"
import { dayLabel } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { handOutReport } from "@/lib/session/documents/store/report"
import { type DutyPageData, dutyFor } from "../queries"
import { monthOfShift, rosterLines, shiftHours } from "../rules/slots"
import { DUTY_ROLES, type dutyPaperInput } from "../schema"

/** In the office's roster, only the phones of those whom the actor finds in the directory. */
async function phonesOf(
  actor: UserActor,
  { event, membership }: DutyPageData,
  ids: string[],
): Promise<Map<string, string>> {
  if (event.kind === "office") {
    const places = await db().participation.findMany({
      where: { id: { in: ids }, person: await joinablePersons(db(), actor) },
      select: { id: true, person: { select: { phone: true } } },
    })
    return new Map(places.map(({ id, person }) => [id, person.phone]))
  }
  const people = maySeePersonalData(actor, membership) ? await listedPeople(event.id, db(), ids) : []
  return new Map(people.map(({ id, phone }) => [id, phone]))
}

/** 值班表, with phones for those who may see them. Refusals: no_such_event, nothing_to_print. */
export async function printDuty(
  actor: UserActor,
  { eventId, month, format }: z.output<typeof dutyPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const pageData = await dutyFor(actor, eventId, when.now)
  if (!pageData) return refuse({ code: "no_such_event" })
  const { event, facts, nameOf } = pageData
  const lines = rosterLines(facts.shifts).filter((line) => monthOfShift(line, event.zone).startsWith(month))
  if (lines.length === 0) return refuse({ code: "nothing_to_print" })
  const t = wordsFor(when.locale, "duty")
  const people = [...new Set(lines.flatMap(({ shifts }) => shifts.flatMap((shift) => shift?.holderId ?? [])))]
  const phones = await phonesOf(actor, pageData, people)
  const table = reportTable(
    "",
    [
      [t("day"), 9],
      [t("hours"), 8],
      ...DUTY_ROLES.flatMap((role) => [[t(`roles.${role}`), 6] as const, [t("phone"), 8] as const]),
      [t("signature"), 7],
    ],
    lines.map((line) => [
      dayLabel(fromMinutes(line.from), event.zone, when.locale),
      shiftHours(line, event.zone),
      ...line.shifts.flatMap((shift) => [
        nameOf(shift?.holderId) || t("nobody"),
        phones.get(shift?.holderId ?? "") ?? "",
      ]),
      "",
    ]),
  )
  const provisional = lines.some(({ shifts }) => shifts.some((shift) => shift?.provisional))
  const notes = [t("stays"), ...(provisional ? [t("provisional")] : [])].map((text) => ({
    kind: "text" as const,
    text,
  }))
  return handOutReport(
    actor,
    event,
    { report: { title: t("paper"), subtitle: `${event.title} ${month}`, blocks: [...notes, table] }, format, people },
    when,
  )
}
