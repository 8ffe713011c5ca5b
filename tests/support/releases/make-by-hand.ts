import { addMinutes } from "date-fns"
import { vi } from "vitest"
import { must } from "@/lib/cli/demo/must"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { personIdOf } from "./make-directory"
import type { SmallSession } from "./make-plan"
import { act } from "./visitor"

/** No channel reaches these people. */
const NAMES = ["孟春华", "邵国庆", "常玉梅", "戴立新"]

/**
 * Two small meetings whose notices are passed on by hand. Of the first, two people have heard and answered, one has missed a call, and
 * one is untold. All had heard of the second, and only one knows that it is cancelled.
 */
export async function makeMessagesByHand({ admin }: SmallSession) {
  for (const name of NAMES) await act("addPerson", { name, sex: "", unit: "农业农村工委" })
  const personIds = await Promise.all(NAMES.map(personIdOf))
  const { id: roomId } = await db().room.findFirstOrThrow({ where: { name: "第一会议室" } })
  const announce = async (title: string, day: string) => {
    const held = await act("holdMeeting", { title, day, from: "09:00", to: "10:00", roomId, personIds })
    await act("sendMeetingNotice", held)
    return { eventId: String(held.eventId), meetingId: String(held.meetingId) }
  }
  const waitingIn = async (eventId: string) => {
    const { round, open } = must("matter", (await untoldFor(admin, clock.now(), eventId)).matters[0])
    const lineOf = (name: string) => {
      const line = open.find((found) => found.name === name)
      return { round, participationId: must(name, line).participationId }
    }
    return { round, lineOf }
  }

  const coming = await announce("春耕备耕座谈会", "2027-01-25")
  const notice = await waitingIn(coming.eventId)
  for (const [name, way, answer] of [
    ["孟春华", { how: "direct" }, { answer: "ATTEND" }],
    ["邵国庆", { how: "via", via: "孟春华" }, { answer: "LEAVE", reason: "外出培训" }],
  ] as const) {
    const { round, participationId } = notice.lineOf(name)
    await act("tickLines", { round, participationId, ...way })
    const { id: recipientId } = await db().noticeRecipient.findFirstOrThrow({ where: { participationId } })
    await act("enterAnswer", { recipientId, ...answer })
  }
  await act("noteLineCall", { ...notice.lineOf("常玉梅"), result: "noAnswer" })

  const { eventId, meetingId } = await announce("水利项目协调会", "2027-01-26")
  await act("tickLines", { round: (await waitingIn(eventId)).round, how: "group" })
  vi.spyOn(clock, "now").mockReturnValue(addMinutes(clock.now(), 30))
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  await act("callOffMeeting", { meetingId, revision })
  const cancellation = await waitingIn(eventId)
  await act("tickLines", { ...cancellation.lineOf("孟春华"), how: "message" })
  return {
    smallEventId: coming.eventId,
    smallMeetingId: coming.meetingId,
    cancelledEventId: eventId,
    noticeRound: notice.round,
    cancellationRound: cancellation.round,
  }
}
