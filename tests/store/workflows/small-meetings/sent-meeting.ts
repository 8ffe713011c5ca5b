import { vi } from "vitest"
import { undoOrRedoAction } from "@/app/(office)/events/[eventId]/history/actions"
import { correctMeetingAction, sendMeetingNoticeAction } from "@/app/(office)/meetings/actions"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { rowStepsFor } from "@/lib/workflows/undo/queries/list"
import { keepRows } from "@/tests/support/actions/kept-world"
import { tokenOf } from "@/tests/support/api/client"
import { accepted, MONDAY, smallOffice } from "@/tests/support/small-office"
import { press, send } from "../late-change/walk/ways"

const NAMES = ["郑怀远", "丁一", "高峰", "沈军", "林芳"]
export const addressOf = (name: string): string => `person${NAMES.indexOf(name)}@example.cn`
export const EVERYBODY = NAMES.slice(0, 4).map(addressOf)

/** Lets an account use the actions. */
export async function signedIn(user: UserActor): Promise<UserActor> {
  await db().user.update({ where: { id: user.id }, data: { mustChangePassword: false } })
  await db().session.create({ data: { id: user.id, userId: user.id } })
  return user
}

/** A meeting of the first four people, whose notice they have received. `reset` puts the database back to this. */
export async function sentMeeting() {
  let time = MONDAY.getTime()
  const pass = (): void => {
    time += 600_000
    vi.spyOn(clock, "now").mockReturnValue(new Date(time))
  }
  /** Takes the messages as delivered, so that later ones do not replace them. Returns their addresses. */
  const deliver = async (): Promise<string[]> => {
    const waiting = await db().outboxMessage.findMany({ where: { sentAt: null } })
    await db().outboxMessage.updateMany({ where: { sentAt: null }, data: { sentAt: clock.now() } })
    pass()
    return [...new Set(waiting.map(({ payload }) => (payload as { to: string }).to))].sort()
  }
  pass()
  const office = await smallOffice("县人大常委会办公室", NAMES)
  const { admin, personIds } = office
  await signedIn(admin)
  for (const [at, id] of personIds.entries())
    await db().person.update({ where: { id }, data: { email: addressOf(NAMES[at]) } })
  const hall = accepted(await addRoom(admin, { venue: "机关", layout: "回形", name: "大会议室", capacity: 30 }))
  const owners = { MATERIALS: admin.id }
  const { meetingId, eventId } = await office.hold({ personIds: personIds.slice(0, 4), asListed: true, owners })
  await db()
    .$executeRaw`UPDATE "Event" SET settings = jsonb_set(settings, '{notices,invitations}', 'true') WHERE id = ${eventId}`
  await press(admin, sendMeetingNoticeAction, { meetingId })
  await deliver()
  const token = await tokenOf(admin, { writes: true }, clock.now())
  const kept = await keepRows()
  const start = time
  const seen = async (id = meetingId) => ({
    meetingId: id,
    revision: (await db().meeting.findUniqueOrThrow({ where: { id } })).revision,
  })
  const form = async (id = meetingId) => formOfMeeting(admin, await smallMeetingFor(admin, id))
  return {
    ...office,
    meetingId,
    eventId,
    token,
    hallId: hall.id,
    deliver,
    seen,
    form,
    reset: async () => {
      await kept.restore()
      time = start
      pass()
    },
    edit: async (change: object, id = meetingId) =>
      press(admin, correctMeetingAction, { ...(await form(id)), ...(await seen(id)), ...change }),
    /** Presses the button on the meeting's page. */
    turn: async (button: "undo" | "redo", id = eventId) => {
      const [step] = (await rowStepsFor(admin, "small-meetings", id))[button]
      pass()
      return send(admin, undoOrRedoAction, { eventId: id, stepId: step.id, redo: button === "redo" })
    },
    placeOf: (name: string) => db().participation.findFirstOrThrow({ where: { eventId, person: { name } } }),
    seats: async (id = meetingId): Promise<Record<string, string>> => {
      const include = { participation: { include: { person: true } } }
      const rows = await db().seatAssignment.findMany({ where: { plan: { meetingId: id } }, include })
      return Object.fromEntries(rows.map(({ participation, seatId }) => [participation.person.name, seatId]))
    },
  }
}
export type SentMeeting = Awaited<ReturnType<typeof sentMeeting>>
