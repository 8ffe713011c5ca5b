import { expect, test } from "vitest"
import { handMessages, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { dutyFactsOf, shiftsOf } from "@/lib/day/duty/queries"
import { dutyLedger } from "@/lib/day/duty/rules/fairness"
import { openSwaps, swapChoices } from "@/lib/day/duty/rules/fit"
import { dutyNow, handOverSeen } from "@/lib/day/duty/rules/on-duty"
import type { Shift } from "@/lib/day/duty/schema"
import { answerSwap, askSwap, ringLateShifts, takeOverShift, writeShiftNote } from "@/lib/day/duty/store/keep"
import { enterDutyLeave, saveShift } from "@/lib/day/duty/store/plan"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { accepted, codeOf, published } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { recountRoster } from "@/tests/support/duty-year"
import { filesAgree } from "@/tests/support/file-agrees"
import { newsOnHome } from "@/tests/support/home-news"
import { EVE, sessionOnDuty, toldByMail } from "../run-sheet/session"

freshDatabase({ forEachTest: true })
filesAgree()

test("a swap needs the other's consent, follows a moved shift, and happens once", async () => {
  const { event, eventId, organiser, byLink, first, people } = await sessionOnDuty()
  const other = swapChoices(await dutyFactsOf(event), first, 0).at(-1) as Shift
  const input = { eventId, shiftId: first.id, otherId: other.id, answer: "yes" } as const
  expect(codeOf(await askSwap(byLink(other.holderId), input, EVE))).toBe("no_such_shift")
  expect(codeOf(await answerSwap(byLink(other.holderId), input, EVE))).toBe("swap_not_open")
  accepted(await askSwap(byLink(first.holderId), input, EVE))
  expect(await toldByMail()).toEqual([other.holderId])
  expect(codeOf(await answerSwap(byLink(first.holderId), input, EVE))).toBe("not_allowed")
  expect(codeOf(await answerSwap(byLink(people.王伟), input, EVE))).toBe("swap_not_open")
  const moved = { ...input, ...pick(first, ["role", "holderId", "revision"]), remove: false, from: "2027-01-13T07:00" }
  expect(codeOf(await saveShift(organiser, { ...moved, to: "2027-01-13T20:01" }, EVE))).toBe("shift_overlaps")
  accepted(await saveShift(organiser, { ...moved, to: "2027-01-13T20:00" }, EVE))
  const both = await Promise.all([byLink(other.holderId), organiser].map((actor) => answerSwap(actor, input, EVE)))
  expect(both.filter(({ ok }) => ok)).toHaveLength(1)
  expect((await shiftsOf(event))[0]).toMatchObject({
    id: first.id,
    from: first.from - 60,
    holderId: other.holderId,
    swapped: true,
  })
  await expect(
    db().dutyShift.update({ where: { id: first.id }, data: { endsAt: at("2027-01-13", "20:01") } }),
  ).rejects.toThrow(/DutyShift_no_double/)
})

test("illness changes two shifts, ends a request for them, and is told to the two people", async () => {
  const { event, eventId, organiser, first } = await sessionOnDuty()
  const before = await dutyFactsOf(event)
  accepted(
    await askSwap(organiser, { eventId, shiftId: first.id, otherId: swapChoices(before, first, 0)[0]?.id ?? "" }, EVE),
  )
  await db().outboxMessage.deleteMany()
  expect(
    accepted(
      await enterDutyLeave(
        organiser,
        { eventId, participationId: first.holderId ?? "", from: "2027-01-13", to: "2027-01-13" },
        EVE,
      ),
    ).shifts,
  ).toBe(2)
  const after = await dutyFactsOf(event)
  expect(recountRoster(after)).toEqual({ gaps: 0, broken: 0, spread: 1 })
  expect(openSwaps(after, 0)).toEqual([])
  expect(await toldByMail()).toEqual([first.holderId, after.shifts.find(({ id }) => id === first.id)?.holderId].sort())
})

test("somebody whom the published plan does not list hears of their shift, because no first notice names it", async () => {
  const session = await sessionOnDuty()
  const { eventId, organiser, first } = session
  await published(session)
  const { id: personId } = await db().person.create({ data: { name: "陈新", email: "new@example.org" } })
  const { id: holderId } = await db().participation.create({ data: { eventId, personId, category: "STAFF" } })
  await db().outboxMessage.deleteMany()
  const shift = { ...pick(first, ["role", "revision"]), eventId, shiftId: first.id, holderId, remove: false }
  accepted(await saveShift(organiser, { ...shift, from: "2027-01-13T08:00", to: "2027-01-13T20:00" }, EVE))
  expect(await toldByMail()).toEqual([first.holderId, holderId].sort())
})

test("a shift that nobody takes rings and stays; taking it needs the note and the incidents as they are", async () => {
  const { event, eventId, organiser, byLink, first, next } = await sessionOnDuty()
  const evening = at("2027-01-13", "20:06")
  const held = async () => dutyNow(await shiftsOf(event), "staff", toMinutes(evening)).held
  const take = ({ id, holderId }: Shift, now: Date, seen = handOverSeen(undefined, [])) =>
    takeOverShift(byLink(holderId), { eventId, shiftId: id, seen }, now)
  const leader = (await shiftsOf(event))[0] as Shift
  expect(codeOf(await take(first, EVE))).toBe("shift_not_due")
  for (const shift of [first, leader]) accepted(await take(shift, at("2027-01-13", "07:50")))
  await Promise.all([ringLateShifts(evening), ringLateShifts(evening)])
  expect(await toldByMail()).toEqual([first, next, leader].map(({ holderId }) => holderId).sort())
  const note = { eventId, shiftId: first.id, note: "钥匙在抽屉" }
  accepted(await writeShiftNote(byLink(first.holderId), note, evening))
  const { incidentId } = accepted(
    await reportIncident(organiser, reportIncidentInput.parse({ eventId, planId: null, place: "东门" }), {
      now: evening,
      locale: "zh-CN",
    }),
  )
  expect(codeOf(await take(next, evening, handOverSeen(await held(), [])))).toBe("hand_over_changed")
  accepted(await take(next, evening, handOverSeen(await held(), [{ id: incidentId }])))
  expect(await held()).toMatchObject({ id: next.id, incidentIds: [incidentId] })
  expect(codeOf(await writeShiftNote(byLink(first.holderId), note, evening))).toBe("shift_not_held")
})

test("next year's event has this year's shifts, and goes on from this year's counts", async () => {
  const { event, eventId, organiser } = await sessionOnDuty()
  const before = await dutyFactsOf(event)
  const file = await exportEvent(organiser, eventId, { personalData: true, packed: false }, EVE)
  const clone = accepted(
    await uploadEvent(organiser, file?.bytes ?? new Uint8Array(), { startsOn: "2028-01-12", title: "" }, EVE),
  )
  const facts = await dutyFactsOf({ ...event, id: clone.eventId })
  expect(facts.shifts).toHaveLength(before.shifts.length)
  expect([...dutyLedger({ ...facts, shifts: [] }, "staff").values()]).toEqual([...dutyLedger(before, "staff").values()])
})

test("an alarm and a request to swap are no longer passed on once they are settled", async () => {
  const { event, eventId, byLink, first } = await sessionOnDuty()
  const morning = at("2027-01-13", "08:06")
  const take = async ({ id, holderId }: Shift) =>
    accepted(
      await takeOverShift(byLink(holderId), { eventId, shiftId: id, seen: handOverSeen(undefined, []) }, morning),
    )
  const untold = async () => (await handMessages(db(), stillWaits(morning), morning)).map(({ words }) => words.title)
  await db().handMessage.deleteMany()
  const other = swapChoices(await dutyFactsOf(event), first, 0).at(-1) as Shift
  const swap = { eventId, shiftId: other.id, otherId: first.id, answer: "no" } as const
  accepted(await askSwap(byLink(other.holderId), swap, EVE))
  expect(await untold()).toEqual(["换班申请待答复"])
  accepted(await answerSwap(byLink(first.holderId), swap, EVE))
  expect.soft(await untold()).toEqual(["换班未成，仍按原安排值班"])
  await db().handMessage.deleteMany()
  await ringLateShifts(morning)
  await take(first)
  expect.soft(await untold()).toEqual(["逾时未接班", "逾时未接班"])
  await take((await shiftsOf(event)).find(({ role }) => role === "leader") as Shift)
  expect(await untold()).toEqual([])
})

test("a request to swap that its reader has seen leaves their home once it is answered", async () => {
  const { event, eventId, byLink, first } = await sessionOnDuty()
  const other = swapChoices(await dutyFactsOf(event), first, 0).at(-1) as Shift
  const { name } = await db().person.findFirstOrThrow({ where: { participations: { some: { id: first.holderId } } } })
  const swap = { eventId, shiftId: other.id, otherId: first.id, answer: "no" } as const
  await db().handMessage.deleteMany()
  accepted(await askSwap(byLink(other.holderId), swap, EVE))
  expect(await newsOnHome(name, EVE)).toContain("换班申请待答复")
  accepted(await answerSwap(byLink(first.holderId), swap, EVE))
  expect(await newsOnHome(name, EVE)).toBe("")
})
