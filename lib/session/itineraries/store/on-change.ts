import type { OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"

const say = wordsOf("itineraries")

/** Personal pages and calendars follow the published version by themselves. This says how. */
const calendars: Responder = {
  title: () => say((t) => t("onChange.title")),
  async answer({ what, absence, subject: { name }, meetings: { length: count }, moved }) {
    const key = absence ? "away" : what === "joins" ? what : moved.length > 0 ? "moved" : null
    return { lines: key && count > 0 ? [{ key, words: say((t) => t(`onChange.${key}`, { name, count })) }] : [] }
  },
}

export const onChange = { calendars } satisfies OnChange
