import { headers } from "next/headers"
import { redirect } from "next/navigation"
import { z } from "zod"
import type { DelegateActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { Recent } from "@/lib/kernel/recent"
import { messageOfData } from "@/lib/kernel/sentence"
import { currentLocale } from "./i18n"
import { readInput } from "./input"
import { log, reasonOf } from "./log"
import { wordsFor } from "./messages"
import { refuseTrouble } from "./trouble"

/** What a form with scripts is told in its place: why it was refused, in the reader's language. */
export type FormReply = { readonly refused: string } | undefined

/** Enough for a person on a slow line who taps repeatedly, far too few for a program. */
const PER_MINUTE = 30
const FORGET_AFTER = 5_000
const recent = new Recent<number[]>(FORGET_AFTER)

/** True when this delegate sent too many requests in the last minute. Counted per process. */
function tooMany(participationId: string, now: number): boolean {
  const times = (recent.get(participationId) ?? []).filter((time) => now - time < 60_000)
  times.push(now)
  recent.set(participationId, times)
  return times.length > PER_MINUTE
}

/** Set by the framework's own scripts when they post a form. */
const SCRIPTED = "next-action"

const linkAsk = z.object({ link: z.string().max(200) })

/**
 * Creates the actions of a delegate's page: plain form posts that work without scripts. Each finds the delegate by the
 * link in the form, parses the input, runs, and redirects to the page with the result (`?said=` a key of messages
 * `delegate.said`, `?refused=` the code of a refusal). A form with scripts gets a refusal as a reply instead and keeps what
 * was typed. `find` is delegateByToken. A wrong or revoked link leads to the page, which explains it.
 */
export const delegateActions =
  <D extends DelegateActor>(find: (link: string) => Promise<D | null>) =>
  <S extends z.ZodType>(
    name: string,
    schema: S,
    handler: (delegate: D, ask: z.output<S>) => Promise<Outcome<string>>,
  ): ((form: FormData) => Promise<FormReply>) =>
  async (form) => {
    const fields = Object.fromEntries([...form].filter(([, value]) => typeof value === "string"))
    const { link } = linkAsk.catch({ link: "" }).parse(fields)
    const page = `/p/${encodeURIComponent(link)}`
    const delegate = await find(link)
    if (!delegate) redirect(page)
    const outcome = await run(name, schema, handler, delegate, fields)
    if (outcome.ok) redirect(`${page}?said=${outcome.value}`)
    const { code } = outcome.refusal
    if (!(await headers()).has(SCRIPTED)) redirect(`${page}?refused=${code}`)
    return { refused: messageOfData(wordsFor(await currentLocale(), "refusals"), code) }
  }

async function run<D extends DelegateActor, S extends z.ZodType>(
  name: string,
  schema: S,
  handler: (delegate: D, ask: z.output<S>) => Promise<Outcome<string>>,
  delegate: D,
  fields: unknown,
): Promise<Outcome<string>> {
  if (tooMany(delegate.participationId, Date.now())) return refuse({ code: "too_many_requests" })
  const read = readInput(schema, fields)
  if (!read.ok) return refuse({ code: "bad_input" })
  try {
    return await handler(delegate, read.value)
  } catch (error) {
    log.error("action_failed", { action: name, actor: `link:${delegate.participationId}`, reason: reasonOf(error) })
    return refuseTrouble(error)
  }
}
