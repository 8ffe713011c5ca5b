import type { z } from "zod"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { listedPeople } from "@/lib/core/people/queries/participants"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { officialDate, officialDays } from "@/lib/kernel/official/dates"
import type { Outcome } from "@/lib/kernel/outcome"
import { refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportBlock } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { handOutReport } from "@/lib/session/documents/store/report"
import { type DutyPageData, dutyCalendar, dutyFor } from "../queries"
import { holidayAround } from "../rules/holidays"
import { dayTable, lineTable, rosterGaps } from "../rules/paper-words"
import { rosterPath } from "../rules/places"
import { monthOfShift, rosterLines } from "../rules/slots"
import type { dutyPaperInput } from "../schema"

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

/** 值班表 of a month, of a holiday or of all days, with phones for those who may see them. Refusals: no_such_event, nothing_to_print. */
export async function printDuty(
  actor: UserActor,
  { eventId, month, holiday: dayOff, format }: z.output<typeof dutyPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const pageData = await dutyFor(actor, eventId, when.now)
  if (!pageData) return refuse({ code: "no_such_event" })
  const { event, facts, nameOf } = pageData
  const { locale } = when
  const t = wordsFor(locale, "duty")
  const wording = { ...(await dutyCalendar(event)), t, locale }
  const holiday = dayOff ? holidayAround(dayOff, wording.ownDays) : null
  const dayAt = (minute: number): string => dayOf(fromMinutes(minute), event.zone)
  const all = rosterLines(facts.shifts, pageData.meetings, event.zone)
  const lines = all.filter((line) =>
    holiday
      ? dayAt(line.to - 1) >= holiday.first && dayAt(line.from) <= holiday.last
      : !dayOff && monthOfShift(line, event.zone).startsWith(month),
  )
  if (lines.length === 0) return refuse({ code: "nothing_to_print" })
  const people = [...new Set(lines.flatMap(({ shifts }) => shifts.flatMap((shift) => shift?.holderId ?? [])))]
  const phones = await phonesOf(actor, pageData, people)
  const holder = (id?: string | null): string[] => [nameOf(id) || t("nobody"), phones.get(id ?? "") ?? ""]
  const table =
    format === "xlsx" ? lineTable(lines, holder, wording) : dayTable(lines, (id) => holder(id).join(" "), wording)
  const provisional = lines.some(({ shifts }) => shifts.some((shift) => shift?.provisional))
  const note: ReportBlock = { kind: "text", text: t("stays") }
  const days = lines.map(({ from }) => dayAt(from))
  const href = rosterPath(event.id)
  const gaps = [
    ...rosterGaps({ lines, all, holidays: holiday ? [holiday] : [], now: pageData.now, href }, wording),
    ...(provisional ? [{ sentence: t("gaps.provisional"), href: "/rooms/settings/holidays" }] : []),
  ]
  const { name: issuer } = await officeSettingsOf()
  const closing: ReportBlock = {
    kind: "closing",
    issuer,
    date: officialDate(when.now, event.zone, locale),
  }
  // The night before a holiday reaches into it, and is its first row.
  const [first = ""] = [...days, ...(holiday ? [holiday.first] : [])].sort()
  const period = officialDays(first, holiday?.last ?? days.at(-1) ?? "", locale)
  const report = {
    title: holiday ? t("holidayPaper", { year: holiday.last.slice(0, 4), name: holiday.name }) : t("paper"),
    subtitle: `${event.title} ${period}`,
    blocks: [table, note, ...(holiday && issuer ? [closing] : [])],
    gaps,
  }
  return handOutReport(actor, event, { report, format, people }, when)
}
