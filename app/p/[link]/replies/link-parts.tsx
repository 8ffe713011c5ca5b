import type { ReactNode } from "react"
import type { RefusedForm } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import { CARD, type FormResult } from "@/app/_link/parts"
import { fileAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { contextOf } from "@/lib/deputies/replies/queries/pages"
import type { Facts } from "@/lib/deputies/replies/rules/shown"
import { warningsOf } from "@/lib/deputies/replies/rules/state"
import type { ReplyWords } from "@/lib/deputies/replies/rules/words"
import type { Handling, SignerActor, UnitActor } from "@/lib/deputies/replies/schema/handling"
import { letterInput } from "@/lib/deputies/replies/schema/inputs"
import { printReply } from "@/lib/deputies/replies/store/papers"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

// What the unit's pages and the deputy's have in common. They are plain HTML, and need no script.

export type LinkWords = ReplyWords & { readonly today: string }

/** A text far over its limit still arrives, so that it can be given back with a sentence. Each Chinese character takes nine bytes. */
export const REPLIES_ROUTE_LIMITS = { writes: true, bytes: 1_000_000 } as const

const SAID = [
  "replied",
  "opined",
  "asked",
  "unasked",
  "reported",
  "rated",
  "ratedAgain",
  "scanned",
  "unscanned",
] as const

export async function linkWords(): Promise<LinkWords> {
  const locale = await currentLocale()
  return { t: wordsFor(locale, "replies"), locale, ...(await contextOf(clock.now())) }
}

/** Labels above their values, so that a long text has the whole width of a phone. */
export const Shown = ({ facts }: { facts: Facts }) => (
  <dl className="m-0 mb-2">
    {facts.map(([label, value]) => (
      <div key={label} className={value.length > 20 ? "py-1" : "flex gap-3 py-1"}>
        <dt className="shrink-0 text-ink-2">{label}</dt>
        <dd className="m-0 min-w-0 whitespace-pre-line break-words">{value}</dd>
      </div>
    ))}
  </dl>
)

export const Card = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className={CARD}>
    <h2 className="m-0 mb-1 font-semibold text-[1.05em]">{title}</h2>
    {children}
  </section>
)

/** What is overdue or rejected in any of these parts. */
export const Warnings = ({ parts, words: { t, today } }: { parts: readonly Handling[]; words: LinkWords }) =>
  [...new Set(parts.flatMap((part) => warningsOf(part, today)))].map((warning) => (
    <span key={warning} className="block font-semibold text-seal">
      {t(warning)}
    </span>
  ))

type LastForm = { done?: string | null; refused?: RefusedForm; isFormShown?: boolean }

/** What the frame says of the last form. */
export function lastFormWords(
  { done, refused, isFormShown }: LastForm,
  { t }: ReplyWords,
): FormResult & { unsent?: string } {
  const known = SAID.find((key) => key === done)
  const texts = ["text", "promise", "reason"].map((name) => refused?.typed[name]).filter(Boolean)
  return {
    done: known && t(`link.done.${known}`),
    refused: refused?.words,
    unsent: isFormShown ? undefined : texts.join("\n\n"),
  }
}

/** The 答复函 that an address asks for; null when it asks for none. */
export async function letterAnswer(actor: UnitActor | SignerActor, search: URLSearchParams): Promise<Response | null> {
  if (!search.has("reply")) return null
  const input = letterInput.safeParse(Object.fromEntries(search))
  const printed = input.success ? await printReply(actor, input.data, { now: clock.now() }) : null
  return printed?.ok ? fileAnswer(printed.value) : gonePage()
}
