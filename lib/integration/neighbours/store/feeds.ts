import type { z } from "zod"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { NeighbourFeed } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { outgoingAddress } from "@/lib/kernel/outgoing-address"
import { stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayKeepNeighbours } from "../policy"
import { readBusyAside } from "../queries/read-aside"
import { type feedInput, type matchNameInput, NEIGHBOUR_LIMITS, type subscribeInput } from "../schema/inputs"
import { fetchFeed } from "./fetch"
import { writeHolds } from "./holds"
import { asKeeper, auditNeighbour, mayChoose, withNeighbour } from "./open"
import { takeState } from "./take-state"

const TOO_MANY = refuse({ code: "too_many_neighbour_feeds", most: NEIGHBOUR_LIMITS.feeds })

/**
 * Subscribes to an address, or corrects that of a feed, and fetches it. It is kept also when that fails (`read` false), because the other
 * side may not be ready. Refusals: no_such_neighbour_feed, neighbour_feed_exists, too_many_neighbour_feeds, and those of `outgoingAddress`.
 */
export async function subscribe(
  actor: Actor,
  { neighbourId, feedId, url: typed }: z.output<typeof subscribeInput>,
  now: Date,
): Promise<Outcome<{ read: boolean }>> {
  const saved = await withNeighbour<NeighbourFeed>(actor, neighbourId, async (tx, neighbour) => {
    const address = outgoingAddress(typed.replace(/^webcals?:/i, "https:"))
    if (!address.ok) return address
    const feeds = await tx.neighbourFeed.findMany({ where: { neighbourId } })
    const before = feeds.find(({ id, url }) => id === feedId && url !== "")
    if (feedId && !before) return refuse({ code: "no_such_neighbour_feed" })
    const twin = feeds.find(({ url }) => url === address.value)
    if (twin) return before && before !== twin ? refuse({ code: "neighbour_feed_exists", input: "url" }) : accept(twin)
    if (!before && feeds.length >= NEIGHBOUR_LIMITS.feeds) return TOO_MANY
    // The log has the host alone, because the rest of the address is the neighbour's secret.
    await auditNeighbour(tx, actor, "neighbour.subscribe", neighbour, {
      after: { address: new URL(address.value).host },
    })
    const data = { neighbourId, url: address.value, keptById: actorId(actor), triedAt: now }
    return accept(
      await (before ? tx.neighbourFeed.update({ where: { id: before.id }, data }) : tx.neighbourFeed.create({ data })),
    )
  })
  return saved.ok ? accept({ read: await fetchFeed(saved.value, now) }) : saved
}

/** 立即更新: fetches a feed without waiting for its turn. */
export async function refreshFeed(
  actor: Actor,
  { feedId }: z.output<typeof feedInput>,
  now: Date,
): Promise<Outcome<{ read: boolean }>> {
  if (!mayKeepNeighbours(actor)) return refuse({ code: "not_allowed" })
  const feed = await db().neighbourFeed.findFirst({ where: { id: feedId, url: { not: "" } } })
  return feed ? accept({ read: await fetchFeed(feed, now) }) : refuse({ code: "no_such_neighbour_feed" })
}

/**
 * Takes a calendar that came as a file. It replaces the neighbour's last file from an installation, or the last calendar of the same
 * name. Refusals: busy_broken, busy_huge, busy_file_older, too_many_neighbour_feeds.
 */
export async function importBusyFile(
  actor: Actor,
  { neighbourId, name, bytes }: { neighbourId: string; name: string; bytes: Uint8Array },
  now: Date,
): Promise<Outcome<{ times: number }>> {
  if (!mayKeepNeighbours(actor)) return refuse({ code: "not_allowed" })
  const { zone } = await officeSettingsOf()
  const read = await readBusyAside(bytes, zone, toMinutes(now))
  if (!read.ok) return read
  const { people, writtenAt } = read.value
  // Many programs give every calendar the same name, so the file's name counts too, without the number that a browser adds.
  const origin = writtenAt === null ? `${people[0]?.name} ${name.replace(/ ?\(\d+\)(?=\.\w+$)/, "")}`.trim() : ""
  const asOf = fromMinutes(Math.min(writtenAt ?? Infinity, toMinutes(now)))
  return withNeighbour(actor, neighbourId, async (tx, neighbour): Promise<Outcome<{ times: number }>> => {
    const feeds = await tx.neighbourFeed.findMany({ where: { neighbourId } })
    const before = feeds.find((feed) => feed.url === "" && feed.origin === origin)
    if (before?.asOf && before.asOf > asOf)
      return refuse({ code: "busy_file_older", file: stampOf(asOf, zone), known: stampOf(before.asOf, zone) })
    if (!before && feeds.length >= NEIGHBOUR_LIMITS.feeds) return TOO_MANY
    const feed = before ?? (await tx.neighbourFeed.create({ data: { neighbourId, origin, keptById: actorId(actor) } }))
    await takeState(tx, { ...feed, keptById: actorId(actor) }, read.value, { asOf, now })
    const times = people.reduce((sum, person) => sum + person.times.length, 0)
    await auditNeighbour(tx, actor, "neighbour.import", neighbour, { after: { people: people.length, count: times } })
    return accept({ times })
  })
}

/** Removes a feed or a file, with the busy times that came from it. */
export const removeFeed = (actor: Actor, { feedId }: z.output<typeof feedInput>, now: Date) =>
  asKeeper<null>(actor, async (tx) => {
    const feed = await tx.neighbourFeed.findUnique({ where: { id: feedId }, include: { neighbour: true } })
    if (!feed) return refuse({ code: "no_such_neighbour_feed" })
    await tx.neighbourFeed.delete({ where: { id: feedId } })
    await writeHolds(tx, feed.neighbourId, now)
    await auditNeighbour(tx, actor, "neighbour.unsubscribe", feed.neighbour)
    return accept(null)
  })

/** Says who of ours a name in a feed is, or that it is nobody. Refusals: no_such_neighbour_feed, no_such_person. */
export const matchName = (actor: Actor, { nameId, personIds }: z.output<typeof matchNameInput>, now: Date) =>
  asKeeper<null>(actor, async (tx) => {
    const row = await tx.neighbourName.findUnique({
      where: { id: nameId },
      include: { feed: { select: { neighbour: true } } },
    })
    if (!row) return refuse({ code: "no_such_neighbour_feed" })
    const personId = personIds[0] ?? null
    if (personId !== row.personId && !(await mayChoose(tx, actor, personIds))) return refuse({ code: "no_such_person" })
    await tx.neighbourName.update({ where: { id: nameId }, data: { personId, chosen: true } })
    await writeHolds(tx, row.feed.neighbour.id, now)
    await auditNeighbour(tx, actor, "neighbour.match", row.feed.neighbour)
    return accept(null)
  })
