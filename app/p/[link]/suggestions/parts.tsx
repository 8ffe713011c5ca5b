import type { ReactNode } from "react"
import { CARD } from "@/app/_link/parts"
import { Badge } from "@/components/ui/badge"
import { authorWords, numberWords, STATE_TONES, titleWords, type Words } from "@/lib/deputies/suggestions/rules/words"
import { OWN_STEPS } from "@/lib/deputies/suggestions/schema/inputs"
import type { Item } from "@/lib/deputies/suggestions/schema/item"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

export async function pageWords(): Promise<Words> {
  const locale = await currentLocale()
  return { t: wordsFor(locale, "suggestions"), locale }
}

/** What the form before has done, if `done` names a step. */
export function doneWords(done: string | null, { t }: Words): string | undefined {
  const step = [...OWN_STEPS, "saved" as const].find((name) => name === done)
  return step && t(`own.said.${step}`)
}

type CardProps = { item: Item; home: string; words: Words; isBeside?: boolean; state?: string; children?: ReactNode }

/** An item in a list. `isBeside`: it opens in a window of its own, so that what is being typed stays. `state`: how its handling stands. */
export const ItemCard = ({ item, home, words, isBeside, state, children }: CardProps) => (
  <a href={`${home}/suggestions/${item.id}`} target={isBeside ? "_blank" : undefined} className={`${CARD} text-ink`}>
    <span className="block font-semibold text-blue">{titleWords(item, words)}</span>
    <span className="text-[0.9em] text-ink-2">
      {[item.intake.year, numberWords(item, words), authorWords(item, words)].join(" · ")}
    </span>{" "}
    <Badge tone={STATE_TONES[item.state]}>{state || words.t(`states.${item.state}`)}</Badge>
    {children}
  </a>
)
