import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { db } from "@/lib/platform/db"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { waiveFinding } from "@/lib/workflows/readiness/store/waive"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { accepted, codeOf, NOW } from "./flow"
import { type SmallSession, smallSession } from "./session"

freshDatabase()

async function found({ organiser, eventId }: SmallSession, code: string) {
  const access = await eventFor(organiser, eventId)
  if (!access) throw new Error("no event")
  const { findings } = await findingStream(access.event)
  return findings.filter((one) => one.code === code)
}

test("who only speaks needs a seat too", async () => {
  const session = await smallSession("a")
  expect(await found(session, "without_seat")).toEqual([])
  const { opening: meetingId, people, eventId } = session
  await db().meetingScope.create({
    data: { meetingId, role: "SPEAK", kind: "PERSON", participationId: people.周海燕 ?? "" },
  })
  // As every store does that changes a draft.
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(await found(session, "without_seat")).toMatchObject([
    { severity: "warning", meetingIds: [meetingId], sentence: { values: { count: 1, names: { list: ["周海燕"] } } } },
  ])
})

test("a seat that cannot be used stands in the way until somebody answers for it; the event may say otherwise", async () => {
  const session = await smallSession("b")
  const { organiser, eventId, planId, people } = session
  await db().seatAssignment.updateMany({
    where: { planId, participationId: people.王伟 ?? "" },
    data: { seatId: "0/9/9" },
  })
  const propose = async () => codeOf(await proposeVersion(organiser, eventId, "", NOW))
  expect(await propose()).toBe("not_ready")
  const [blocker] = await found(session, "unusable_seat")
  const input = { eventId, findingKey: blocker?.key ?? "", reason: "临时加座", until: "" }
  accepted(await waiveFinding(organiser, input, NOW))
  expect(await found(session, "unusable_seat")).toMatchObject([{ waived: { userName: organiser.name } }])
  expect(await propose()).toBe("accepted")
  await db().waiver.deleteMany({ where: { eventId } })
  expect(await propose()).toBe("not_ready")
  const settings = { severities: { unusable_seat: "warning" } }
  await db().event.update({ where: { id: eventId }, data: { settings } })
  expect(await propose()).toBe("accepted")
})

test("a meeting that moves to another room leaves its seats behind, and cannot be published with them", async () => {
  const session = await smallSession("c")
  const { eventId, opening, debate, organiser } = session
  const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: debate } })
  await db().meeting.update({ where: { id: opening }, data: { roomId } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(await found(session, "other_hall")).toMatchObject([
    { severity: "blocksPublishing", meetingIds: [opening], sentence: { values: { hall: "大礼堂" } } },
  ])
  expect(codeOf(await proposeVersion(organiser, eventId, "", NOW))).toBe("not_ready")
})
