import { randomUUID } from "node:crypto"
import { askLeave } from "@/lib/core/leave/store/request"
import { bookFor } from "@/lib/day/attendance/queries/book"
import { type SentEntry, type SyncInput, syncInput } from "@/lib/day/attendance/schema/inputs"
import { addDevice, pairDevice } from "@/lib/day/attendance/store/devices"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import { syncDevice } from "@/lib/day/attendance/store/sync"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"

export const onTheDay = (time: string): Date => at("2027-01-13", time)
export const MORNING = onTheDay("08:10")
export const DEPUTIES = ["李龚", "王伟", "张三", "赵四"]

/** The small session, published, on the morning of its opening. */
export async function openingDay() {
  const session = await smallSession(randomUUID())
  await published(session)
  const { eventId, organiser, opening: meetingId } = session
  const ask = { eventId, meetingId }
  const idOf = (name: string): string => session.people[name] ?? name
  return {
    ...session,
    ask,
    idOf,
    /** The token of a new device. */
    async device(door = "东门"): Promise<string> {
      const { code } = accepted(
        await addDevice(organiser, { eventId, door, name: door, meetingIds: [meetingId] }, MORNING),
      )
      return accepted(await pairDevice(code.toLowerCase(), "", MORNING)).token
    },
    scan: (name: string, more: Partial<SentEntry> = {}): SentEntry => {
      return {
        nonce: randomUUID(),
        meetingId,
        participationId: idOf(name),
        kind: "IN",
        way: "code",
        at: +MORNING,
        scannedAt: +MORNING,
        voids: "",
        note: "",
        ...more,
      }
    },
    send: (token: string, entries: SentEntry[], more: Partial<SyncInput> = {}, now = MORNING) =>
      syncDevice(token, syncInput.parse({ meetingId, entries, sentAt: +now, ...more }), now),
    enter: async (names: string[], kind: "IN" | "OUT" = "IN", time = "08:20") =>
      accepted(
        await enterAttendance(
          organiser,
          { ...ask, participationIds: names.map(idOf), kind, way: "paper", time, reason: "签到表" },
          onTheDay(time),
        ),
      ),
    standings: async () =>
      Object.fromEntries(
        (await bookFor(organiser, ask, MORNING))?.lines.map(({ person, standing }) => [person.name, standing]) ?? [],
      ),
    delegate: (name: string): DelegateActor => ({ kind: "delegate", eventId, name, participationId: idOf(name) }),
  }
}
export type OpeningDay = Awaited<ReturnType<typeof openingDay>>

/** Somebody asks for leave from the whole event; returns the id of the request. */
export async function requestLeave(day: OpeningDay, name: string): Promise<string> {
  accepted(await askLeave(day.delegate(name), { scope: { part: "event" }, reason: "住院" }, null, MORNING))
  return (await db().presence.findFirstOrThrow({ where: { participationId: day.idOf(name), answer: "LEAVE" } })).id
}
export const APPROVAL = { decision: "APPROVED", note: "" } as const
