import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { compared } from "../rules/compare"
import { blockList } from "../schema/text"
import { minutesAccess } from "./minutes"

type Asked = { readonly partId?: string; readonly from?: number; readonly to?: number }

/**
 * The versions of one item, newest first, and two of them compared. By default: the item that was written last, its newest version,
 * and the one before. Version 0 is the empty text. Null when there is none, or the actor may not read it.
 */
export async function versionsFor(actor: Actor, meetingId: string, asked: Asked) {
  if (!(await minutesAccess(actor, meetingId))) return null
  const part = { minutes: { meetingId } }
  const partId =
    asked.partId ??
    (await db().minutesVersion.findFirst({ where: { part }, orderBy: { at: "desc" }, select: { partId: true } }))
      ?.partId
  if (!partId) return null
  const versions = await db().minutesVersion.findMany({
    where: { partId, part },
    select: { number: true, byName: true, at: true, restores: true },
    orderBy: { number: "desc" },
  })
  const numbers = versions.map(({ number }) => number)
  const to = numbers.find((number) => number === asked.to) ?? numbers[0] ?? 0
  const from = [...numbers, 0].find((number) => number === asked.from) ?? numbers.find((number) => number < to) ?? 0
  const texts = await db().minutesVersion.findMany({ where: { partId, part, number: { in: [from, to] } } })
  const textOf = (wanted: number) => blockList.parse(texts.find(({ number }) => number === wanted)?.blocks ?? [])
  return { partId, versions, from, to, comparison: compared(textOf(from), textOf(to)) }
}
