import { wordsOf } from "@/lib/core/contracts/words"
import { listed } from "@/lib/kernel/listed"
import type { Worded } from "@/lib/kernel/worded"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import type { Addressees } from "./tell-people"

const say = wordsOf("undo")

/** So many people are named. The list 待通知 has all who have to be called. */
const NAMED = 20

/** Has the user agree to whom an undo or a redo tells. */
export function askAboutAddressees(tx: Tx, addressees: Addressees): void {
  const lines = (["sent", "toCall"] as const).flatMap((key): Worded[] => {
    const people = addressees[key]
    const first = [...people.values()].sort().slice(0, NAMED)
    const values = { count: people.size, more: String(people.size > NAMED) }
    return people.size > 0 ? [say((t, locale) => t(`tell.${key}`, { ...values, names: listed(first, locale) }))] : []
  })
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("tell.title")), lines }])
}
