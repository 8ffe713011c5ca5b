import { openChannels } from "@/lib/core/channels/queries"
import { saveChannelInput } from "@/lib/core/channels/schema"
import { saveChannel } from "@/lib/core/channels/store"
import { deliveriesFor } from "@/lib/core/notices/queries/deliveries"
import { noticeInput } from "@/lib/core/notices/schema"
import { drainChannel } from "@/lib/core/notices/store/pump"
import { sendNotice } from "@/lib/core/notices/store/send"
import type { UserActor } from "@/lib/kernel/actor"
import { openChannel } from "@/lib/platform/channels/open"
import { db } from "@/lib/platform/db"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, type SmallSession } from "@/tests/store/workflows/publishing/session"
import { makeUser } from "@/tests/support/users"

/** Minutes after a morning a week before the small session, away from the full and the half hour. */
export const minute = (later: number): Date => new Date(at("2027-01-06", "09:05").getTime() + later * 60_000)

export async function switchOn(...channels: object[]): Promise<UserActor> {
  const admin = await makeUser(`admin${await db().user.count()}`, "ADMINISTRATOR")
  for (const one of channels) accepted(await saveChannel(admin, saveChannelInput.parse({ on: true, ...one })))
  return admin
}

/** What the server's pump does at that moment, channel after channel. */
export async function pumpAt(now: Date): Promise<void> {
  await rewordOutbox(now)
  let sent = 0
  for (const [kind, settings] of await openChannels()) {
    if (kind === "mailbox") continue
    const transport = openChannel(kind, settings, () => now)
    sent += await drainChannel(kind, { settings, transport }, () => now).finally(transport.close)
  }
  // Of a large round, only the head of the queue is worded at a time.
  const where = { sentAt: null, failedAt: null, payload: { path: ["derived", "wordedAt"], equals: 0 } }
  if (sent > 0 && (await db().outboxMessage.count({ where })) > 0) await pumpAt(now)
}

export const noticeTo = ({ eventId }: SmallSession, participationIds: (string | undefined)[], more: object = {}) =>
  noticeInput.parse({ eventId, title: "会场调整", body: "改在第四会议室。", audience: { participationIds }, ...more })

export const notify = async (session: SmallSession, ids: (string | undefined)[], now = minute(0), more: object = {}) =>
  accepted(await sendNotice(session.organiser, noticeTo(session, ids, more), now))

/** More observers, each with a number of their own. */
export async function addObservers({ eventId }: SmallSession, count: number): Promise<string[]> {
  const ids: string[] = []
  for (let nth = 0; nth < count; nth++) {
    const name = `${"孙吴郑冯何"[Math.floor(nth / 10)]}${"甲乙丙丁戊己庚辛壬癸"[nth % 10]}`
    const { id: personId } = await db().person.create({ data: { name, phone: `${13800000000 + nth}` } })
    ids.push((await db().participation.create({ data: { eventId, personId, category: "OBSERVER" } })).id)
  }
  return ids
}

/** The messages of the latest round as the office sees them: "wecom accepted". */
export const deliveryStates = async ({ organiser, eventId }: SmallSession) =>
  (await deliveriesFor(organiser, eventId, { round: "", search: "" }))?.messages
    .map(({ channel, state }) => `${channel} ${state}`)
    .sort()
