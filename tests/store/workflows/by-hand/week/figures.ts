// Reads the session's figures and papers, and holds two rules against them.

import { eventFor } from "@/lib/core/events/queries/access"
import { receiptsFor } from "@/lib/core/notices/queries/receipts"
import { bookFor } from "@/lib/day/attendance/queries/book"
import { dayOf } from "@/lib/kernel/zoned"
import { plannedDays } from "@/lib/logistics/costs/rules/days"
import { nightsOf } from "@/lib/logistics/lodging/rules/nights"
import { mealsOf } from "@/lib/logistics/meals/queries/meals"
import { clock } from "@/lib/platform/clock"
import { signInDocument } from "@/lib/session/documents/rules/sign-in"
import { documentInput } from "@/lib/session/documents/schema"
import { prepare } from "@/lib/session/documents/store/print"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { unitMembersOf } from "@/lib/session/unit-receipts/queries/units"
import { accepted } from "../../publishing/flow"
import { DAYS, DEBATES, PLENARIES, type Truth, ZONE } from "./cast"
import type { Office } from "./office"
import type { Fault } from "./oracle"

/** The lines of each figure or paper, by its name. */
type Figures = Record<string, string[]>

const isPast = (day: string): boolean => day < dayOf(clock.now(), ZONE)
const countOf = (away: readonly unknown[]): string => `${away.filter(Boolean).length} of ${away.length} on leave`

async function loadMeeting({ organiser, eventId, ids }: Office, title: string) {
  const [meetingId, now] = [ids[title], clock.now()]
  const { roll, lines } = await bookFor(organiser, { eventId, meetingId }, now)
  const input = documentInput.parse({ kind: "sign-in", meeting: meetingId, version: "latest" })
  const { paper } = accepted(await prepare(organiser, eventId, input, { now, locale: "zh-CN" }))
  const rows = signInDocument(paper, meetingId).sheets.flatMap((sheet) => sheet.rows)
  return { title, meetingId, roll, lines, rows }
}
type Meeting = Awaited<ReturnType<typeof loadMeeting>>

const papersOf = ({ title, lines, rows }: Meeting): Figures => ({
  [`register of ${title}`]: lines.map(({ person, standing }) => `${person.name} ${standing}`),
  [`sign-in sheet of ${title}`]: rows.map(({ name, post, seat, remark }) => `${name} ${post} ${seat} ${remark}`),
})

async function loadPastLogistics({ organiser, eventId }: Office): Promise<Figures> {
  const { sittings, context } = await mealsOf((await eventFor(organiser, eventId)).event)
  const nameOf = (id: string): string => context.participants.find((person) => person.id === id)?.name
  const figures: Figures = {}
  for (const [day, ids] of [...plannedDays(context)].filter(([iso]) => isPast(iso))) {
    figures[`people paid for on ${day}`] = [...ids].map(nameOf)
    figures[`beds on ${day}`] = context.lodging.stays
      .filter((stay) => nightsOf(stay).includes(day))
      .map(({ participationId, roomId }) => `${nameOf(participationId)} ${roomId}`)
    figures[`meals on ${day}`] = sittings
      .filter(({ from }) => dayOf(new Date(from * 60_000), ZONE) === day)
      .map(({ name, planned }) => `${name} ${planned.total}`)
  }
  return figures
}

export class Auditor {
  private readonly past = new Map<string, string[]>()

  constructor(
    private readonly office: Office,
    private readonly faults: Fault[],
  ) {}

  /** Check-ins were recorded, so this meeting's register may change. */
  allowRecording(title: string): void {
    this.past.delete(`register of ${title}`)
  }

  /** `hasDraft`: something is not published yet, so papers may be behind. */
  async check({ common }: Truth, hasDraft: boolean): Promise<void> {
    const figures = isPast(DAYS[0]) ? await loadPastLogistics(this.office) : {}
    const plenaries: Meeting[] = []
    for (const title of [...PLENARIES, ...DEBATES].filter((own) => own in common)) {
      const isOver = isPast(dayOf(new Date(common[title].from), ZONE))
      if (!isOver && !PLENARIES.includes(title)) continue
      const meeting = await loadMeeting(this.office, title)
      if (isOver) Object.assign(figures, papersOf(meeting))
      if (PLENARIES.includes(title)) plenaries.push(meeting)
    }
    this.checkPast(figures, hasDraft)
    await this.checkCounts(plenaries, hasDraft)
  }

  /** A day is remembered once all that was entered on it is published. */
  private checkPast(figures: Figures, hasDraft: boolean): void {
    for (const [name, before] of this.past) {
      const after = figures[name] ?? []
      const lost = before.filter((line) => !after.includes(line))
      const gained = after.filter((line) => !before.includes(line))
      if (lost.length + gained.length > 0)
        this.faults.push({ rule: "rewritten", detail: `${name}: [${lost}] became [${gained}]` })
    }
    if (!hasDraft) for (const [name, lines] of Object.entries(figures)) this.past.set(name, lines)
  }

  private async checkCounts(plenaries: readonly Meeting[], hasDraft: boolean): Promise<void> {
    const { organiser, eventId } = this.office
    const members = await unitMembersOf(eventId)
    const receipts = (await receiptsFor(organiser, eventId, null)).filter(({ category }) => category === "DEPUTY")
    const phones = await Promise.all(
      members.map(({ id, name }) => ownPart({ kind: "delegate", participationId: id, eventId, name })),
    )
    for (const { title, meetingId, roll, lines, rows } of plenaries) {
      const entries = phones.flatMap((phone) => phone.entries).filter((entry) => entry.meetingId === meetingId)
      const counts: Record<string, string> = {
        register: countOf(lines.map(({ person }) => person.away)),
        phones: countOf(entries.filter(({ removed }) => !removed).map(({ away }) => away)),
      }
      if (!hasDraft) counts.paper = countOf(rows.map(({ remark }) => remark.includes("请假")))
      // These two pages are about what is still to come.
      if (roll.startsAt > +clock.now()) {
        counts.receipts = countOf(receipts.map(({ standing }) => standing === "onLeave"))
        counts.units = countOf(members.map(({ standing }) => standing === "onLeave"))
      }
      if (new Set(Object.values(counts)).size > 1)
        this.faults.push({ rule: "miscounted", detail: `${title}: ${JSON.stringify(counts)}` })
    }
  }
}
