import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { makeUser } from "./users"

/** Monday, 09:00 in the office's zone. */
export const MONDAY = new Date("2027-03-01T01:00:00Z")

export function accepted<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  return outcome.value
}
export const refusalOf = (outcome: Outcome<unknown>): string => (outcome.ok ? "ok" : outcome.refusal.code)

/** An office with an administrator, one room and these people, who can hold and correct small meetings. */
export async function smallOffice(name: string, names: readonly string[]) {
  await db().officeSettings.create({ data: { settings: { name } } })
  const admin: UserActor = await makeUser("管理员", "ADMINISTRATOR")
  const room = accepted(await addRoom(admin, { venue: "机关", layout: "回形", name: "第二会议室", capacity: 12 }))
  const personIds: string[] = []
  for (const person of names) personIds.push((await db().person.create({ data: { name: person, post: "副主任" } })).id)
  const usual = { title: "预算审查座谈会", day: "2027-03-09", from: "10:00", to: "11:30", roomId: room.id, personIds }
  const hold = async (form: object = {}) =>
    accepted(await holdMeeting(admin, holdInput.parse({ ...usual, ...form }), MONDAY))
  const correct = async (meetingId: string, change: object, now = MONDAY) => {
    const small = await smallMeetingFor(admin, meetingId)
    const form = { ...(await formOfMeeting(admin, small)), meetingId, revision: small.meeting.revision }
    accepted(await correctMeeting(admin, { ...form, ...change }, now))
  }
  return { admin, roomId: room.id, personIds, hold, correct }
}
export type SmallOffice = Awaited<ReturnType<typeof smallOffice>>
