import type { Progress } from "@/lib/deputies/suggestions/schema/item"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { isSettled, stateOfItem } from "../rules/state"
import { REPLYING } from "./access"
import { handlingsWhere } from "./handlings"

/** By item, how far the handling is, of one item or of an intake's. The caller has checked that the reader may read them. */
export async function progressOfItems(
  where: { id: string } | { intakeId: string },
  locale: Locale,
): Promise<Map<string, Progress>> {
  const t = wordsFor(locale, "replies")
  const parts = await handlingsWhere(db(), { ...REPLYING, suggestion: { ...where, state: "handedOver" } })
  const progress = new Map<string, Progress>()
  for (const [id, ofItem] of groupedBy(parts, ({ item }) => item.id)) {
    const state = stateOfItem(ofItem)
    if (state) progress.set(id, { text: t(`states.${state}`), isClosed: isSettled(state) })
  }
  return progress
}
