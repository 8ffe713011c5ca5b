import type { z } from "zod"
import type { periodInput } from "@/lib/core/presence/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Consequences } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { inEveryLanguage, type Worded } from "@/lib/kernel/worded"
import { dayAndTime } from "@/lib/kernel/zoned"
import { collectConsequences, merged } from "@/lib/platform/editing"
import { loadCovers } from "@/lib/workflows/late-change/queries/covers"
import { type Cover, canBeLeft } from "@/lib/workflows/late-change/rules/covers"
import { returnsWords } from "@/lib/workflows/late-change/store/covers"
import { returnToWork } from "@/lib/workflows/late-change/store/record-return"
import { tryEdit } from "./edit-plan"

export type ReturnPreview = {
  /** The roles that would go back, and could be left with their stand-in instead. */
  readonly roles: readonly {
    readonly id: string
    readonly name: Worded
    readonly when: Worded
    readonly standIn: string
  }[]
  /** All else that follows. */
  readonly consequences: Consequences["parts"]
}

/** What recording somebody's return would give back. Saves nothing. */
export const previewReturn = (
  actor: Actor,
  leave: z.output<typeof periodInput>,
  now: Date,
): Promise<Outcome<ReturnPreview>> =>
  tryEdit(
    { actor, now },
    () => returnToWork(actor, { ...leave, keptIds: [] }, now),
    async (tx) => {
      const collected = collectConsequences(tx)
      // A substitute leaves the list, and can keep nothing.
      const where = { holder: { presence: { some: { id: leave.id } } }, standIn: { standsForId: null } }
      const covers = (await loadCovers(tx, where)).filter(canBeLeft)
      const meetings = await tx.meeting.findMany({
        where: { id: { in: covers.flatMap(({ meetingId }) => meetingId ?? []) } },
        select: { id: true, startsAt: true },
      })
      const zone = (await tx.event.findUnique({ where: { id: leave.eventId }, select: { zone: true } }))?.zone ?? "UTC"
      const whenOf = ({ meetingId, at }: Cover): Worded => {
        const time = meetings.find(({ id }) => id === meetingId)?.startsAt ?? at
        return inEveryLanguage((locale) => (time ? dayAndTime(time, zone, locale) : ""))
      }
      return async () => {
        const parts = merged(collected)
        const returned = covers
          .map((cover) => ({ ...cover, line: returnsWords(cover) }))
          .filter(({ line }) => parts.some(({ lines }) => lines.some((own) => isSame(own, line))))
        const isOther = (own: Worded): boolean => !returned.some(({ line }) => isSame(own, line))
        return {
          roles: returned.map((cover) => ({
            id: cover.id,
            name: cover.name,
            when: whenOf(cover),
            standIn: cover.standIn?.name ?? "",
          })),
          consequences: parts
            .map(({ title, lines }) => ({ title, lines: lines.filter(isOther) }))
            .filter(({ lines }) => lines.length > 0),
        }
      }
    },
  )
