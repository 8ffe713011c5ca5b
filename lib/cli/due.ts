import { z } from "zod"
import { countPeriod, readPeriod } from "@/lib/core/office/rules/count-period"
import { countStepText } from "@/lib/core/office/rules/count-words"
import { realDay } from "@/lib/kernel/when/days"
import { wordsFor } from "@/lib/platform/messages"
import { InputError } from "./input-error"
import { flagOption, plainCommand } from "./plain-command"

/** 2026-03-05, 2026/3/5 or 2026年3月5日, in the years that the calendar of holidays reaches. */
function readDay(written: string): string | null {
  const [, year, month, date] = /^(20\d\d)[-/.年](\d\d?)[-/.月](\d\d?)日?$/.exec(written.normalize("NFKC").trim()) ?? []
  return year ? realDay(Number(year), Number(month), Number(date)) : null
}

/** `huiwu due`: the last day of a period, by the calendar that comes with the product. */
export const run = plainCommand(
  "huiwu due --from DATE --period 15wd|10d|3m [--json]",
  z.object({ from: z.string(), period: z.string(), json: flagOption }),
  (asked, locale) => {
    const from = readDay(asked.from)
    if (!from) throw new InputError("due_from", { given: asked.from })
    const period = readPeriod(asked.period)
    if (!period) throw new InputError("due_period", { given: asked.period })
    const { due, provisional, steps } = countPeriod(from, period)
    const t = wordsFor(locale, "office")
    const worded = steps.map((step) => ({ ...step, text: countStepText(t, step, locale) }))
    console.log(
      asked.json
        ? JSON.stringify({ due, provisional, steps: worded })
        : [due, ...worded.map(({ text }) => text)].join("\n"),
    )
    return 0
  },
)
