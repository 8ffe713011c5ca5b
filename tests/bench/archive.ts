import { must } from "@/lib/cli/demo/must"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { itemsOfArchive } from "@/lib/workflows/archive/queries/stored"
import { archiveFileInput } from "@/lib/workflows/archive/schema"
import { beginGathering } from "@/lib/workflows/archive/store/archive"
import { downloadArchive } from "@/lib/workflows/whole-archive/store"
import { largeEvent, publishUnchecked } from "../support/large-event"
import { type BenchLine, ms } from "./line"
import { prepared } from "./prepared"

const LIMIT = 30_000

/** From the press to the zip. */
async function archived(actor: UserActor, name: string, size: Parameters<typeof largeEvent>[1]): Promise<BenchLine> {
  const { eventId } = await largeEvent(actor, size)
  await publishUnchecked(actor, eventId, new Date())
  const when = { now: new Date(), locale: "zh-CN" } as const
  const start = performance.now()
  must("gathering", await beginGathering(actor, { eventId }, when.now))
  const zip = must("zip", await downloadArchive(actor, archiveFileInput.parse({ eventId }), when))
  const took = performance.now() - start
  const items = await itemsOfArchive(eventId)
  const { unmade } = await db().archive.findUniqueOrThrow({ where: { eventId } })
  if (unmade.length > 0) throw new Error(`not made: ${unmade.join(", ")}`)
  const pages = items.reduce((sum, item) => sum + item.pages, 0)
  const archival = items.filter(({ form }) => form === "archival").length
  return ms(
    name,
    took,
    LIMIT,
    `${items.length} items (${archival} PDF/A), ${pages} pages, ${(zip.bytes.length / 2 ** 20).toFixed(1)} MB`,
  )
}

export async function bench(): Promise<BenchLine[]> {
  return (
    await prepared(async (actor) => [await archived(actor, "Archive of a session of 3,000, to its zip", { seated: 3 })])
  ).made
}
