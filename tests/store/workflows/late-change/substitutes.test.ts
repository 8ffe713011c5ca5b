import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { leaveInput } from "@/app/p/[link]/forms/inputs"
import { eventFor } from "@/lib/core/events/queries/access"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave } from "@/lib/core/leave/store/request"
import { receiptTallies } from "@/lib/core/notices/queries/receipts"
import { sumOf } from "@/lib/core/notices/rules/tally"
import { pageOfRoster, rosterFor } from "@/lib/core/people/queries/roster"
import { rosterView } from "@/lib/core/people/schema/roster-view"
import { countPeople, markReplaced, replacedCategories, replacementsIn } from "@/lib/core/presence/queries/replaced"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printCateringList } from "@/lib/session/documents/store/catering"
import { printDocument } from "@/lib/session/documents/store/print"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { textOf } from "@/tests/support/pdf-text"
import { tablesWith } from "../privacy/traces"
import { accepted, NOW } from "../publishing/flow"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

const DETAILS = { email: "ann@example.org", diet: "Sesame allergy", accessNeeds: "Powerchair" }
const printed = async ({ bytes }: { bytes: Buffer }): Promise<string> =>
  (await textOf(bytes)).flatMap(({ boxes }) => boxes.map(({ text }) => text)).join(" ")

test.each(["office", "phone"])(
  "a substitute without a post, entered by %s, is counted once, mailed, catered for and erased",
  async (way) => {
    const { session, idOf, asked, confirm, seats } = await lateDesk()
    const { eventId, organiser, opening: meeting } = session
    const seat = (await seats()).李龚
    await db().event.update({ where: { id: eventId }, data: { settings: initialSettings("ordinary") } })
    const before = sumOf(await receiptTallies(eventId))
    const who = idOf("李龚")
    const headCount = await countPeople(eventId)
    await db().participation.update({ where: { id: who }, data: { person: { update: { unit: "Acme" } } } })
    if (way === "phone") {
      const fields = {
        ...leaveInput.parse({
          scope: "event",
          version: 1,
          substituteEmail: DETAILS.email,
          substituteDiet: DETAILS.diet,
          substituteAccessNeeds: DETAILS.accessNeeds,
        }),
        answer: "SUBSTITUTE",
        substituteName: "Ann Lee",
      } as const
      accepted(await askLeave({ kind: "delegate", eventId, participationId: who, name: "李龚" }, fields, 1, NOW))
    }
    const request = await db().presence.findFirst({ where: { participationId: who, answer: "SUBSTITUTE" } })
    expect(request !== null).toBe(way === "phone")
    const happened = {
      what: "substitute",
      who,
      scope: "event",
      name: "Ann Lee",
      requestId: request?.id,
      ...(!request && DETAILS),
    }
    const { changeId } = accepted(await confirm(asked(happened)))
    expect(sumOf(await receiptTallies(eventId))).toMatchObject({ total: before.total, attends: 0 })
    const replacements = await replacementsIn(eventId)
    expect(await replacedCategories(replacements)).toHaveLength(1)
    expect(await countPeople(eventId)).toBe(headCount)
    const { rows } = await pageOfRoster(await rosterFor(organiser, eventId), rosterView.parse({}))
    const position = rows.findIndex(({ id }) => id === who)
    expect(await markReplaced(eventId, rows.slice(position, position + 2), replacements)).toMatchObject([
      { replacedBy: "Ann Lee" },
      { name: "Ann Lee", unit: "Acme" },
    ])
    await db().noticeRecipient.updateMany({ data: { readAt: later(6) } })
    const { findings } = await findingStream((await eventFor(organiser, eventId)).event, db())
    expect(findings.map(({ code }) => code)).not.toContain("receipt_outdated")

    const substitute = () => db().participation.findFirstOrThrow({ where: { standsForId: who } })
    expect((await seats())["Ann Lee"]).toBe(seat)
    const mails = (await db().outboxMessage.findMany())
      .map(({ payload }) => JSON.stringify(payload))
      .filter((mail) => mail.includes(DETAILS.email))
    expect(mails).toHaveLength(1)
    expect(mails[0]).toContain((await substitute()).id)
    expect(mails[0]).toMatch(/李龚.*大礼堂 · 主席台 1排3座.*代表团审议/)
    const when = { now: later(6), locale: "en" } as const
    const list = await printCateringList(organiser, { eventId, meeting, version: "latest", format: "pdf" }, when)
    expect(await printed(accepted(list))).toMatch(/Ann Lee\s+Sesame allergy\s+Powerchair/)
    const cards = await printDocument(organiser, eventId, documentInput.parse({ kind: "name-cards", meeting }), when)
    expect(await printed(accepted(cards))).toMatch(/Ann\s+Lee/)
    const badges = await printed(
      accepted(
        await printAttendance(organiser, attendancePaperInput.parse({ eventId, meeting, paper: "badges" }), when),
      ),
    )
    expect([badges.includes("Ann Lee"), badges.includes("龚")]).toEqual([true, false])

    if (request) {
      accepted(await undoAndReview(organiser, { eventId, changeId }, later(7)))
      const waiting = await db().presence.findFirstOrThrow({ where: { decision: "PENDING", endedAt: null } })
      accepted(await decidePresence(organiser, waiting.id, { decision: "APPROVED", note: "" }, later(8)))
    }
    expect(await substitute()).toMatchObject({ diet: DETAILS.diet, wheelchair: true })
    accepted(await erasePerson(organiser, { eventId, participationId: (await substitute()).id }))
    for (const trace of Object.values(DETAILS)) expect(await tablesWith(trace), trace).toEqual([])
  },
)
