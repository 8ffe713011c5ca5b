import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import type { RunPress } from "../schema"

/** Adds marks after the one with the number `turn`. Callers have locked the sheet. */
export const appendMarks = (tx: Tx, actor: Actor, meetingId: string, turn: number, marks: readonly RunPress[]) =>
  tx.runMark.createMany({
    data: marks.map((mark, at) => ({
      ...mark,
      meetingId,
      number: turn + at + 1,
      at: new Date(mark.at),
      authorName: actor.name,
    })),
  })
