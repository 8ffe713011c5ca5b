import { randomBytes } from "node:crypto"
import { Agent, request } from "node:http"
import { must } from "@/lib/cli/demo/must"
import type { MeetingInEvent, SentEntry } from "@/lib/day/attendance/schema/inputs"
import type { FeedCursor, RegisterFeed, SyncAnswer } from "@/lib/day/attendance/schema/register"
import { addDevice, pairDevice } from "@/lib/day/attendance/store/devices"
import type { UserActor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { largeEvent, publishUnchecked } from "@/tests/support/large-event"
import type { BenchLine } from "../line"
import { prepared } from "../prepared"

const agent = new Agent({ keepAlive: true })

/** Posts JSON with little work of its own, because the load shares the machine. Rejects unless the answer is 200. */
export const postJson = <T>(url: string, cookie: string, body: unknown): Promise<T> =>
  new Promise((resolve, reject) => {
    const sent = request(url, { method: "POST", agent, headers: { cookie } }, (answer) => {
      const parts: Buffer[] = []
      answer.on("data", (part) => parts.push(part)).on("error", reject)
      answer.on("end", () =>
        answer.statusCode === 200
          ? resolve(JSON.parse(Buffer.concat(parts).toString()))
          : reject(new Error(`status ${answer.statusCode}`)),
      )
    })
    sent.on("error", reject).end(JSON.stringify(body))
  })

/** A published congress with so many paired devices for its opening. */
export const congressWithDoors = (
  people: number,
  devices: number,
  more?: (actor: UserActor, opening: MeetingInEvent) => Promise<void>,
) =>
  prepared(async (actor) => {
    const now = new Date()
    const {
      eventId,
      plenaries: [meetingId = ""],
    } = await largeEvent(actor, { people, seated: 1 })
    await more?.(actor, { eventId, meetingId })
    await publishUnchecked(actor, eventId, now)
    // Devices end with their event, in whatever year this runs.
    await db().event.update({ where: { id: eventId }, data: { endsOn: `${now.getFullYear() + 2}-01-01` } })
    const tokens: string[] = []
    for (let door = 1; door <= devices; door++) {
      const { code } = must(
        "device",
        await addDevice(actor, { eventId, name: `${door}`, door: `${door}号门`, meetingIds: [meetingId] }, now),
      )
      tokens.push(must("pairing", await pairDevice(code, "", now)).token)
    }
    return { eventId, meetingId, tokens }
  })

export function scanOf(meetingId: string, person: number): SentEntry {
  const at = Date.now()
  return {
    nonce: randomBytes(9).toString("base64url"),
    meetingId,
    participationId: `deputy-${person}`,
    kind: "IN",
    way: "code",
    at,
    scannedAt: at,
    voids: "",
    note: "",
  }
}

/** Speaks to the server as a device does: it sends entries, and follows what all others write. */
export function doorClient(address: string, token: string, meetingId: string) {
  let cursor: FeedCursor = { stamp: "", after: 0 }
  return async (entries: readonly SentEntry[]): Promise<RegisterFeed> => {
    const { feed, refused } = await postJson<SyncAnswer>(`${address}/api/check-in/sync`, `huiwu-device=${token}`, {
      ...cursor,
      meetingId,
      entries,
      sentAt: Date.now(),
    })
    if (!feed || refused.length > 0) throw new Error("refused")
    cursor = pick(feed, ["stamp", "after"])
    return feed
  }
}

/** How many of the entries that were answered with a yes are not in a whole feed, and how many stand in it twice. */
export function lostAndDoubled(answered: Iterable<string>, { entries }: RegisterFeed): BenchLine[] {
  const kept = new Set(entries.map(([nonce]) => nonce))
  return [
    {
      name: "… check-ins lost",
      value: [...answered].filter((nonce) => !kept.has(nonce)).length,
      unit: "",
      limit: 0,
      note: `of ${kept.size}`,
    },
    { name: "… check-ins doubled", value: entries.length - kept.size, unit: "", limit: 0 },
  ]
}
