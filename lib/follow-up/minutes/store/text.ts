import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import type { MinutesPart } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayWriteMinutes } from "../policy"
import { meetingInPlan } from "../queries/meeting"
import { minutesAccess, stageOf } from "../queries/minutes"
import { charactersLost, fitsItem, withChanges } from "../rules/merge"
import { openingsOf } from "../rules/speakers"
import type { restoreInput } from "../schema/minutes"
import { type Block, blockList, MINUTES_LIMITS, type Synced, type SyncInput, type TextSave } from "../schema/text"
import { changeMinutes, minutesRecord, noteChange } from "./open"
import { writeSpeeches } from "./speeches"

/** A version takes further typing for so many milliseconds, as long as that only mends a slip of so many characters. */
const VERSION = { open: 120_000, slip: 4 }
/** The nonces that an item remembers. */
const REMEMBERED = 200

type Writing = { readonly stint: string; readonly now: Date; readonly restores?: number }

/** Writes the text of an item and its version. Returns whether that is a new one. */
export async function writeText(
  tx: Tx,
  actor: Actor,
  { id: partId }: Pick<MinutesPart, "id">,
  blocks: Block[],
  { stint, now, restores }: Writing,
): Promise<boolean> {
  await tx.minutesPart.update({
    where: { id: partId },
    data: { blocks, revision: { increment: 1 } },
    select: { id: true },
  })
  const last = await tx.minutesVersion.findFirst({ where: { partId }, orderBy: { number: "desc" } })
  const isOpen = last && stint !== "" && last.stint === stint && now.getTime() - last.beganAt.getTime() < VERSION.open
  if (isOpen && charactersLost(blockList.parse(last.blocks), blocks) <= VERSION.slip) {
    await tx.minutesVersion.update({ where: { id: last.id }, data: { blocks, at: now }, select: { id: true } })
    return false
  }
  const number = (last?.number ?? 0) + 1
  const data = { partId, number, blocks, byName: actor.name, stint, beganAt: now, at: now, restores }
  await tx.minutesVersion.create({ data, select: { id: true } })
  await tx.minutesVersion.deleteMany({ where: { partId, number: { lte: number - MINUTES_LIMITS.versions } } })
  return true
}

const textsOf = (blocks: readonly Block[]): string[] => blocks.map(({ text }) => text)

/** Refusals: no_such_minutes, minutes_issued, minutes_too_long. */
async function takeSaves(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  minutesId: string,
  saves: readonly TextSave[],
  now: Date,
): Promise<Outcome<null>> {
  const minutes = await tx.minutes.findUnique({
    where: { id: minutesId },
    include: {
      letter: { select: { signedAt: true, noticeId: true } },
      meeting: { select: { id: true, eventId: true, title: true } },
    },
  })
  if (!minutes) return refuse({ code: "no_such_minutes" })
  for (const { partId, nonce, stint, changes } of saves) {
    const part = await tx.minutesPart.findFirst({ where: { id: partId, minutesId } })
    if (!part) return refuse({ code: "no_such_minutes" })
    const was = blockList.parse(part.blocks)
    const blocks = part.taken.includes(nonce) ? was : withChanges(was, changes)
    if (isSame(blocks, was)) continue
    if (stageOf(minutes) === "issued") return refuse({ code: "minutes_issued" })
    if (!fitsItem(blocks)) return refuse({ code: "minutes_too_long", ...MINUTES_LIMITS })
    // Typing in an item that somebody has removed brings it back.
    const data = { taken: [...part.taken, nonce].slice(-REMEMBERED), removed: false }
    await tx.minutesPart.update({ where: { id: partId }, data, select: { id: true } })
    const isNew = await writeText(tx, actor, part, blocks, { stint, now })
    if (isNew) await writeAudit(tx, actor, minutesRecord("update", minutes.meeting))
    await noteChange(tx, actor, minutes, !part.removed)
    if (isNew || openingsOf(textsOf(was)) !== openingsOf(textsOf(blocks)))
      await writeSpeeches(
        tx,
        { partId },
        textsOf(blocks),
        (await meetingInPlan(tx, event, minutes.meetingId))?.speakers ?? [],
      )
  }
  return accept(null)
}

/**
 * Takes a page's saves, all or none, and answers with the items of which the page has another revision. Without saves it only reads.
 * Refusals: those of `takeSaves` and `lockForDay`.
 */
export const syncMinutes = (actor: Actor, meetingId: string, { minutesId, saves, known }: SyncInput, now: Date) =>
  inTransaction<Outcome<Synced>>(async (tx) => {
    const access = await minutesAccess(actor, meetingId, tx)
    const where = { id: minutesId, meetingId }
    if (!access || (await tx.minutes.count({ where })) === 0) return refuse({ code: "no_such_minutes" })
    if (saves.length > 0) {
      const locked = await lockForDay(tx, actor, access.event.id, mayWriteMinutes)
      const taken = locked.ok ? await takeSaves(tx, actor, access.event, minutesId, saves, now) : locked
      if (!taken.ok) return taken
    }
    const { outline } = await tx.minutes.findFirstOrThrow({ where, select: { outline: true } })
    // A save that changed nothing raises no revision, and its page has to learn that too.
    const asked = known.map(({ id, revision }) =>
      saves.some(({ partId }) => partId === id) ? { id } : { id, revision: { not: revision } },
    )
    const parts = await tx.minutesPart.findMany({
      where: { minutesId, OR: asked },
      select: { id: true, revision: true, blocks: true },
    })
    return accept({ outline, parts: parts.map((part) => ({ ...part, blocks: blockList.parse(part.blocks) })) })
  })

/** Gives an item the text of an earlier version, as a new version. Refuses no_such_minutes_version. */
export const restoreVersion = (actor: Actor, { meetingId, partId, number }: z.output<typeof restoreInput>, now: Date) =>
  changeMinutes(actor, meetingId, now, async ({ tx, row, speakers, audit }) => {
    const version = await tx.minutesVersion.findFirst({
      where: { partId, number, part: { minutesId: row.id } },
      include: { part: true },
    })
    if (!version) return refuse({ code: "no_such_minutes_version" })
    const blocks = blockList.parse(version.blocks)
    if (isSame(blocks, version.part.blocks)) return accept(false)
    await writeText(tx, actor, version.part, blocks, { stint: "", now, restores: number })
    await writeSpeeches(tx, { partId }, textsOf(blocks), speakers)
    await audit("restore", { after: { title: version.part.title, number } })
    return accept(true)
  })
