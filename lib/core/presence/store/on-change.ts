import type { OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { accept } from "@/lib/kernel/outcome"
import { dayAndTime } from "@/lib/kernel/zoned"
import { ABOUT_ABSENCE } from "../schema"

const say = wordsOf("presence")

/** The absent person is told that the office has entered their absence, and that it has taken it back. */
const confirmation: Responder = {
  title: () => say((t) => t("onChange.title")),
  async answer({ absence, before, event: { zone } }) {
    if (!absence) return { lines: [] }
    const { person, substitute, scope, bar } = absence
    const title = before.meetings.find(({ id }) => id === scope.meetingId)?.title
    const words = (key: "line" | "told") =>
      say((t, locale) => {
        const span = scope.from && `${dayAndTime(scope.from, zone, locale)}–${dayAndTime(scope.to, zone, locale)}`
        const values = { name: person.name, part: title ?? span ?? t("onChange.whole"), by: substitute?.name ?? "" }
        if (bar) return t(`onChange.barred.${key}`, { ...values, bar: t(`bars.${bar}`) })
        return t(`onChange.${substitute ? "substitute" : "leave"}.${key}`, values)
      })
    return {
      lines: [{ key: "away", words: words("line") }],
      told: bar === "died" ? [] : [{ id: person.id, words: words("told"), about: ABOUT_ABSENCE }],
      ...(bar && { apply: async () => accept(bar) }),
    }
  },
  undo: async ({ subject: { id, name } }, bar) =>
    accept({
      lines: [{ key: "away", words: say((t) => t("onChange.back.line", { name })) }],
      told: bar === "died" ? [] : [{ id, words: say((t) => t(bar ? "onChange.barred.back" : "onChange.back.told")) }],
    }),
}

export const onChange = { confirmation } satisfies OnChange
