import { wordsOf } from "@/lib/core/contracts/words"
import { listed } from "@/lib/kernel/listed"
import type { Worded } from "@/lib/kernel/worded"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import type { Addressees } from "./tell-people"

const say = wordsOf("undo")

/** So many people are named. The list 待通知 has all who have to be called. */
const NAMED = 20

function linesOf({ sent, toCall }: Addressees, when: "now" | "published"): Worded[] {
  const lineOf = (key: keyof Addressees, people: Addressees["sent"]): Worded[] => {
    const first = [...people.values()].sort().slice(0, NAMED)
    const values = { when, count: people.size, more: String(people.size > NAMED) }
    return people.size > 0 ? [say((t, locale) => t(`tell.${key}`, { ...values, names: listed(first, locale) }))] : []
  }
  return [...lineOf("sent", sent), ...lineOf("toCall", toCall)]
}

/** Has the user agree to whom an undo or a redo tells: at once, and with the version that it proposes. */
export function askAboutAddressees(tx: Tx, atOnce: Addressees, withVersion?: Addressees): void {
  const lines = linesOf(atOnce, "now")
  const count = withVersion ? withVersion.sent.size + withVersion.toCall.size : 0
  if (withVersion && count > 0)
    lines.push(
      say((t) => t("tell.version", { count })),
      ...linesOf(withVersion, "published"),
    )
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("tell.title")), lines }])
}
