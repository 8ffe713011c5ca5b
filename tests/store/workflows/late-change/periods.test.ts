import { afterEach, expect, test, vi } from "vitest"
import { correctLeavePeriod, correctListedPeriod, recordReturn } from "@/lib/core/leave/store/periods"
import { rosterFor } from "@/lib/core/people/queries/roster"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { createParticipant } from "@/lib/core/people/store/edit"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { answerFields } from "@/lib/core/presence/schema"
import { recordAbsence } from "@/lib/core/presence/store/record"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { appointmentInput } from "@/lib/schedule/bookings/schema"
import { createAppointment, removeAppointment } from "@/lib/schedule/bookings/store/appointments"
import { freshDatabase } from "@/tests/support/database"
import { accepted, codeOf } from "../publishing/flow"
import { at } from "../publishing/session"
import { lateDesk } from "./desk"

freshDatabase()
afterEach(() => void vi.restoreAllMocks())

const NOON = at("2027-01-13", "12:00")
const EVENING = at("2027-01-13", "19:00")

/** The opening is over and not closed. `attends`: at the opening, at the afternoon's debate, and on the next day. */
async function sessionAtNoon() {
  const { session, idOf, seats } = await lateDesk()
  vi.spyOn(clock, "now").mockReturnValue(NOON)
  const attends = async (id: string): Promise<boolean[]> => {
    const presence = await presenceOf(session.eventId)
    const meetings = await db().meeting.findMany({
      where: { id: { in: [session.opening, session.debate] } },
      orderBy: { startsAt: "asc" },
    })
    const occasions = meetings.map(({ id: meetingId, startsAt }) => ({ meetingId, startsAt }))
    return [...occasions, at("2027-01-14", "12:00")].map((occasion) => isHere(presence, id, occasion))
  }
  return { ...session, idOf, seats, attends }
}

test("leave counts from its entry until the return, and can be dated back", async () => {
  const { eventId, organiser, idOf, attends } = await sessionAtNoon()
  const participationId = idOf("王伟")
  const fields = answerFields.parse({ answer: "LEAVE", reason: "住院" })
  const leave = { eventId, participationId, scope: WHOLE_EVENT, fields, approvedBy: "主任", needsApprover: true }
  const { presenceId: id } = accepted(await inTransaction((tx) => recordAbsence(tx, organiser, leave, NOON)))
  expect(await attends(participationId)).toEqual([true, false, false])
  accepted(await recordReturn(organiser, { eventId, id }, EVENING))
  expect(await attends(participationId)).toEqual([true, false, true])
  const correct = (from: string) =>
    correctLeavePeriod(organiser, { eventId, id, from, until: "2027-01-13T19:00" }, EVENING)
  expect(codeOf(await correct("2027-01-14T08:00"))).toBe("period_not_past")
  accepted(await correct("2027-01-13T08:00"))
  expect(await attends(participationId)).toEqual([false, false, true])
})

test("joining, leaving and losing a mandate leave the morning as it was", async () => {
  const { eventId, organiser, idOf, seats, attends } = await sessionAtNoon()
  const { id } = accepted(
    await createParticipant(organiser, { ...BLANK_PERSON, name: "钱新", category: "DEPUTY", groupId: "", eventId }),
  )
  expect(await attends(id)).toEqual([false, true, true])
  accepted(await correctListedPeriod(organiser, { eventId, id, from: "2027-01-13T08:00", until: "" }, NOON))
  expect(await attends(id)).toEqual([true, true, true])

  const seated = await seats()
  accepted(await deleteParticipants(organiser, { eventId, ids: [idOf("王伟")] }))
  expect(await attends(idOf("王伟"))).toEqual([true, false, false])
  expect(await seats()).toEqual(seated)
  expect((await rosterFor(organiser, eventId)).rows.map(({ name }) => name)).not.toContain("王伟")

  await db().mandateChange.create({
    data: { participationId: idOf("赵四"), cause: "resigned", at: NOON, basis: "决定" },
  })
  expect(await attends(idOf("赵四"))).toEqual([true, false, false])
})

test("a meeting that moves into an absence from the office finds the person on leave", async () => {
  const { organiser, debate, idOf, attends } = await sessionAtNoon()
  const { id, personId } = await db().participation.findUniqueOrThrow({ where: { id: idOf("王伟") } })
  const stay = {
    personId,
    title: "住院",
    day: "2027-01-20",
    from: "08:00",
    to: "18:00",
    absent: true,
    approvedBy: "主任",
  }
  const { id: holdId } = accepted(await createAppointment(organiser, appointmentInput.parse(stay)))
  await db().meeting.update({
    where: { id: debate },
    data: { startsAt: at("2027-01-20", "09:00"), endsAt: at("2027-01-20", "10:00") },
  })
  expect(await attends(id)).toEqual([true, false, true])
  accepted(await removeAppointment(organiser, { holdId }))
  expect(await attends(id)).toEqual([true, true, true])
})
