import type { z } from "zod"
import type { periodInput } from "@/lib/core/presence/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Consequences } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import type { Worded } from "@/lib/kernel/worded"
import { collectConsequences, merged } from "@/lib/platform/editing"
import { loadCovers } from "@/lib/workflows/late-change/queries/covers"
import { returnsWords } from "@/lib/workflows/late-change/store/covers"
import { returnToWork } from "@/lib/workflows/late-change/store/record-return"
import { tryEdit } from "./edit-plan"

export type ReturnPreview = {
  /** The roles that would go back, and could be left with their stand-in instead. */
  readonly roles: readonly { readonly id: string; readonly name: Worded; readonly standIn: string }[]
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
      const covers = await loadCovers(tx, where)
      return async () => {
        const parts = merged(collected)
        const returned = covers
          .map((cover) => ({ ...cover, line: returnsWords(cover) }))
          .filter(({ line }) => parts.some(({ lines }) => lines.some((own) => isSame(own, line))))
        const isOther = (own: Worded): boolean => !returned.some(({ line }) => isSame(own, line))
        return {
          roles: returned.map(({ id, name, standIn }) => ({ id, name, standIn: standIn?.name ?? "" })),
          consequences: parts
            .map(({ title, lines }) => ({ title, lines: lines.filter(isOther) }))
            .filter(({ lines }) => lines.length > 0),
        }
      }
    },
  )
