import type { z } from "zod"
import type { Actor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { silentDoors } from "../queries/board"
import { readLog } from "../queries/log"
import type { FrozenCount } from "../rules/papers"
import { headFigures, rollLines } from "../rules/tally"
import { type HeadFigures, headCountFormat } from "../schema/head-count"
import type { headCountInput } from "../schema/inputs"
import { inRegister, type OpenRegister } from "./open"

/** Counts heads now and keeps the figures under the event's next number, in the caller's transaction. */
export async function writeHeadCount(
  { tx, event, roll, audit }: OpenRegister,
  actor: Actor,
  purpose: HeadFigures["purpose"],
  now: Date,
): Promise<FrozenCount> {
  const { meetingId, version: versionNumber } = roll
  const { entries, last } = await readLog(meetingId, 0, tx)
  const figures = headCountFormat.freeze(headFigures(roll, rollLines(roll, entries), purpose))
  const number = (await tx.headCount.count({ where: { eventId: event.id } })) + 1
  const row = await tx.headCount.create({
    data: {
      eventId: event.id,
      meetingId,
      number,
      versionNumber,
      lastEntry: last,
      figures,
      silentDoors: await silentDoors({ eventId: event.id, meetingId }, now, tx),
      at: now,
      byName: actor.name,
    },
  })
  await audit("register.count", { number, ...figures.tally })
  return { ...row, figures }
}

/** 定格: freezes the figures of this moment. Returns the number of the report. Refusals: see `inRegister`. */
export const countHeads = (actor: Actor, input: z.output<typeof headCountInput>, now: Date) =>
  inRegister(actor, input, now, async (open) =>
    accept({ number: (await writeHeadCount(open, actor, input.purpose, now)).number }),
  )
