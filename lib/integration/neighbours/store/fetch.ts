import { subMinutes } from "date-fns"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { NeighbourFeed } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import type { CallFault } from "@/lib/kernel/outgoing-address"
import { type CallAnswer, callOut } from "@/lib/platform/call-out"
import { db, transaction } from "@/lib/platform/db"
import { readBusyAside } from "../queries/read-aside"
import type { BusyCalendar } from "../schema/busy"
import { NEIGHBOUR_LIMITS as MOST } from "../schema/inputs"
import { heldTimes } from "./holds"
import { auditNeighbour, takeTurn } from "./open"
import { takeState } from "./take-state"

const MOST_REDIRECTS = 3

type Failure = { fault: CallFault | "gone" | "status" | "broken"; faultNumber?: number }

/** Calendar services redirect. Every step is judged like the first address. */
async function download(url: string, seconds: number, redirects = 0): Promise<CallAnswer> {
  const answer = await callOut(url, { headers: { Accept: "text/calendar" }, seconds, bytes: MOST.mb * 2 ** 20 })
  if ("fault" in answer || redirects === MOST_REDIRECTS) return answer
  const { status, location } = answer
  const leadsOn = status >= 300 && status < 400 && location !== "" && URL.canParse(location, url)
  return leadsOn ? download(new URL(location, url).href, seconds, redirects + 1) : answer
}

async function readFeed(url: string, now: Date, seconds: number): Promise<BusyCalendar | Failure> {
  const answer = await download(url, seconds)
  if ("fault" in answer) return answer
  const { status, body } = answer
  if (status !== 200) return { fault: status === 404 || status === 410 ? "gone" : "status", faultNumber: status }
  const read = await readBusyAside(body, (await officeSettingsOf()).zone, toMinutes(now))
  if (read.ok) return read.value
  return read.refusal.code === "busy_huge" ? { fault: "huge" } : { fault: "broken", faultNumber: read.refusal.line }
}

/** Fetches a feed, outside any transaction. One that fails keeps its last good state. Returns whether it was read. */
export async function fetchFeed(
  { id, url }: Pick<NeighbourFeed, "id" | "url">,
  now: Date,
  seconds: number = MOST.seconds,
): Promise<boolean> {
  await db().neighbourFeed.updateMany({ where: { id }, data: { triedAt: now } })
  const read = await readFeed(url, now, seconds)
  await transaction(async (tx) => {
    await takeTurn(tx)
    // Meanwhile it may have been removed or corrected, or a later fetch may have ended first.
    const feed = await tx.neighbourFeed.findFirst({ where: { id, url }, include: { neighbour: true } })
    if (!feed || (feed.asOf && feed.asOf > now && feed.triedAt && feed.triedAt > now)) return
    if ("people" in read) {
      const { neighbour } = feed
      const before = await heldTimes(tx, neighbour.id)
      await takeState(tx, feed, read, { asOf: now, now })
      // The entry also tells every server that the findings it keeps are out of date.
      if (before !== (await heldTimes(tx, neighbour.id)))
        await auditNeighbour(tx, { kind: "system", name: neighbour.name }, "neighbour.fetch", neighbour)
      return
    }
    const data = { faultNumber: 0, ...read, failingSince: feed.failingSince ?? now }
    await tx.neighbourFeed.update({ where: { id }, data })
  })
  return "people" in read
}

/** Fetches the feeds that are due, one after another. Of several servers, one takes each. */
export async function fetchDueFeeds(clock: () => Date): Promise<void> {
  const due = { OR: [{ triedAt: null }, { triedAt: { lte: subMinutes(clock(), MOST.fetchMinutes) } }] }
  const feeds = await db().neighbourFeed.findMany({ where: { ...due, url: { not: "" } }, orderBy: { triedAt: "asc" } })
  for (const feed of feeds) {
    const taken = await db().neighbourFeed.updateMany({ where: { ...due, id: feed.id }, data: { triedAt: clock() } })
    if (taken.count > 0) await fetchFeed(feed, clock())
  }
}
