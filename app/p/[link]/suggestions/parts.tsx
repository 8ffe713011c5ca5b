import type { ReactNode } from "react"
import { Badge } from "@/components/ui/badge"
import { authorWords, numberWords, STATE_TONES, titleWords, type Words } from "@/lib/deputies/suggestions/rules/words"
import { OWN_STEPS } from "@/lib/deputies/suggestions/schema/inputs"
import type { Item } from "@/lib/deputies/suggestions/schema/item"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { Refusal } from "@/lib/kernel/outcome"
import { messageOfData } from "@/lib/kernel/sentence"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

export const CARD = "block break-words rounded-lg border border-line bg-white px-4 py-3 text-ink no-underline"
export const FIELD = "min-h-11 w-full rounded-md border border-line bg-white px-2.5 py-2 text-[1em]"
const BUTTON =
  "flex min-h-11 flex-1 items-center justify-center rounded-md border px-4 text-center text-[1em] no-underline"
export const PLAIN_BUTTON = `${BUTTON} border-line bg-white font-medium text-ink`
export const MAIN_BUTTON = `${BUTTON} border-seal bg-seal font-semibold text-white`

export async function pageWords(): Promise<Words> {
  const locale = await currentLocale()
  return { t: wordsFor(locale, "suggestions"), locale }
}

export function refusalText(refusal: Refusal, locale: Locale): string {
  const values = Object.fromEntries(
    Object.entries(refusal).map(([name, value]) => [
      name,
      Array.isArray(value) ? listed(value, locale) : String(value),
    ]),
  )
  const code = refusal.code === "bad_input" && refusal.most ? "input_too_large" : refusal.code
  return messageOfData(wordsFor(locale, "refusals"), code, values)
}

export const Problem = ({ id, children }: { id?: string; children: ReactNode }) => (
  <p id={id} role="alert" className="m-0 rounded-lg border border-seal bg-seal-soft px-4 py-[0.6em]">
    {children}
  </p>
)

/** What the form before has done, if `done` names a step. */
export function Done({ done, words: { t } }: { done: string | null; words: Words }) {
  const step = [...OWN_STEPS, "saved" as const].find((name) => name === done)
  return step ? (
    <p role="status" className="m-0 rounded-lg border border-pine bg-pine-soft px-4 py-[0.6em]">
      {t(`own.said.${step}`)}
    </p>
  ) : null
}

type FrameProps = { title: string; back: string; words: Words; children: ReactNode }

export const Frame = ({ title, back, words: { t }, children }: FrameProps) => (
  <div className="flex flex-col gap-3 px-4 py-4">
    <a href={back} className="inline-flex min-h-9 items-center text-blue">
      ← {t("own.back")}
    </a>
    <h1 className="m-0 break-words font-bold text-[1.3em] leading-snug">{title}</h1>
    {children}
  </div>
)

export const Section = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className="mt-2 flex flex-col gap-2">
    <h2 className="m-0 font-semibold text-[1em] text-ink-2">{title}</h2>
    {children}
  </section>
)

type CardProps = { item: Item; home: string; words: Words; isBeside?: boolean; children?: ReactNode }

/** An item in a list. `isBeside`: it opens in a window of its own, so that what is being typed stays. */
export const ItemCard = ({ item, home, words, isBeside, children }: CardProps) => (
  <a href={`${home}/suggestions/${item.id}`} target={isBeside ? "_blank" : undefined} className={CARD}>
    <span className="block font-semibold text-blue">{titleWords(item, words)}</span>
    <span className="text-[0.9em] text-ink-2">
      {[item.intake.year, numberWords(item, words), authorWords(item, words)].join(" · ")}
    </span>{" "}
    <Badge tone={STATE_TONES[item.state]}>{words.t(`states.${item.state}`)}</Badge>
    {children}
  </a>
)
