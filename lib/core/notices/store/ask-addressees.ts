import { wordsOf } from "@/lib/core/contracts/words"
import { listed } from "@/lib/kernel/listed"
import type { Worded } from "@/lib/kernel/worded"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import type { Addressees } from "./tell-people"

const say = wordsOf("undo")

/** Of those who get a message, so many are named. Those who have to be called are all named. */
const NAMED = 20

function linesOf({ sent, toCall }: Addressees, when: "now" | "published"): Worded[] {
  const messages = say((t, locale) =>
    t("tell.sent", {
      when,
      names: listed([...sent.values()].sort().slice(0, NAMED), locale),
      count: sent.size,
      more: String(sent.size > NAMED),
    }),
  )
  const calls = say((t, locale) => t("tell.toCall", { when, names: listed([...toCall.values()].sort(), locale) }))
  return [...(sent.size > 0 ? [messages] : []), ...(toCall.size > 0 ? [calls] : [])]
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
