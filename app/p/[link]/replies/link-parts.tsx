import type { ReactNode } from "react"
import { z } from "zod"
import { fileAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { contextOf } from "@/lib/deputies/replies/queries/pages"
import type { Facts } from "@/lib/deputies/replies/rules/shown"
import type { ReplyWords } from "@/lib/deputies/replies/rules/words"
import type { SignerActor, UnitActor } from "@/lib/deputies/replies/schema/handling"
import { letterInput } from "@/lib/deputies/replies/schema/inputs"
import { printReply } from "@/lib/deputies/replies/store/papers"
import type { Refusal } from "@/lib/kernel/outcome"
import { messageOfData } from "@/lib/kernel/sentence"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { gonePage, htmlPage } from "../document"

// What the unit's pages and the deputy's have in common. They are plain HTML, and need no script.

export type Typed = Readonly<Record<string, string>>
/** A form that was refused, to be shown again as it was typed. */
export type Refused = { readonly refusal: Refusal; readonly typed: Typed }
export type LinkWords = ReplyWords & { readonly today: string }

export const CARD = "rounded-lg border border-line bg-white px-4 py-3"
export const LINK = "mr-6 inline-flex min-h-9 items-center text-blue"
export const FIELD = "min-h-11 w-full rounded-md border border-line bg-white px-2.5 text-[1em]"
export const LABEL = "mb-1 block text-[0.9em] text-ink-2"

/** A text far over its limit still arrives, so that it can be given back with a sentence. Each Chinese character takes nine bytes. */
export const REPLIES_ROUTE_LIMITS = { writes: true, bytes: 1_000_000 } as const

const SAID = ["replied", "opined", "asked", "unasked", "reported", "rated", "ratedAgain"] as const

export async function linkWords(): Promise<LinkWords> {
  const locale = await currentLocale()
  return { t: wordsFor(locale, "replies"), locale, ...(await contextOf(clock.now())) }
}

export const typedIn = async (request: Request): Promise<Typed> =>
  z.record(z.string(), z.string()).parse(Object.fromEntries(new URLSearchParams(await request.text())))

export const Hidden = ({ values }: { values: Readonly<Record<string, string | number | undefined>> }) =>
  Object.entries(values)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => <input key={name} type="hidden" name={name} value={value} />)

type TextProps = { name: string; label: string; value: string; rows?: number; required?: boolean; hint?: string }

export const LongText = ({ label, value, hint, rows = 3, ...field }: TextProps) => (
  <label className="mb-2 block">
    <span className={LABEL}>{label}</span>
    <textarea {...field} rows={rows} defaultValue={value} className={`${FIELD} py-2`} />
    {hint ? <span className={LABEL}>{hint}</span> : null}
  </label>
)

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

function refusalText({ refusal }: Refused, { locale }: ReplyWords): string {
  const values = Object.entries(refusal).map(([name, value]) => [
    name,
    typeof value === "number" ? value : String(value),
  ])
  return messageOfData(wordsFor(locale, "refusals"), refusal.code, Object.fromEntries(values))
}

type Frame = {
  title: string
  back: string
  words: ReplyWords
  done?: string | null
  refused?: Refused
  isFormShown?: boolean
}

/** A page with its way back and the result of the last form. What was typed into a form that is gone is given back as text. */
export function linkPage(
  { title, back, words, done, refused, isFormShown }: Frame,
  content: ReactNode,
): Promise<Response> {
  const { t } = words
  const result = SAID.find((key) => key === done)
  const typed = ["text", "promise", "reason"].map((name) => refused?.typed[name]).filter(Boolean)
  return htmlPage(
    { title },
    <div className="flex flex-col gap-3 px-4 py-4">
      <a href={back} className={LINK}>
        ← {t("link.back")}
      </a>
      <h1 className="m-0 break-words font-bold text-[1.3em]">{title}</h1>
      {refused ? (
        <p role="alert" className="m-0 rounded-lg border border-seal bg-seal-soft px-4 py-[0.6em]">
          {refusalText(refused, words)}
        </p>
      ) : null}
      {typed.length > 0 && !isFormShown ? (
        <LongText name="kept" rows={6} label={t("link.typed")} value={typed.join("\n\n")} />
      ) : null}
      {result ? (
        <p role="status" className="m-0 rounded-lg border border-pine bg-pine-soft px-4 py-[0.6em]">
          {t(`link.done.${result}`)}
        </p>
      ) : null}
      {content}
    </div>,
  )
}

/** The 答复函 that an address asks for; null when it asks for none. */
export async function letterAnswer(actor: UnitActor | SignerActor, search: URLSearchParams): Promise<Response | null> {
  if (!search.has("reply")) return null
  const input = letterInput.safeParse(Object.fromEntries(search))
  const printed = input.success ? await printReply(actor, input.data, { now: clock.now() }) : null
  return printed?.ok ? fileAnswer(printed.value) : gonePage()
}

export const seeOther = (location: string): Response => new Response(null, { status: 303, headers: { location } })
