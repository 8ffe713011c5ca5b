import { Upload } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { actorOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import type { LinkHolder } from "@/lib/kernel/actor"
import type { Refusal } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { refusalWords } from "@/lib/platform/refusal-words"
import { route } from "@/lib/platform/route"
import { asksDigits, checkedHolder, checkKey, isKnownPhone, isLinkEnough } from "@/lib/workflows/links/queries/check"
import { phoneCookie } from "@/lib/workflows/links/rules"
import type { CheckedHolder } from "@/lib/workflows/links/schema"
import { tryDigits } from "@/lib/workflows/links/store/check"
import { ACTS, type Decision, REVERSIBLE_ACTS } from "./acts"
import { isByScript } from "./answer-form"
import { DIGITS_FIELD, DigitsBox, digitsQuestion } from "./digits-box"
import { linkPage } from "./frame"
import { lastingCookie } from "./lasting-cookie"

type Params = { link?: string; token?: string; form?: string }
type Visitor = { readonly actor: LinkHolder; readonly holder: CheckedHolder; readonly home: string }
type Fields = FormData | URLSearchParams

function decisionOf(path: keyof typeof ACTS, { form = "" }: Params): Decision {
  const decided = ACTS[path]
  return typeof decided === "object" ? (new Map(Object.entries(decided)).get(form) ?? "asks") : decided
}

/** Null for a link that does not work. */
async function visitorOf({ link, token = "" }: Params): Promise<Visitor | null> {
  if (link !== undefined) {
    const actor = await delegateByToken(link, { forTasks: true })
    const holder = actor && (await checkedHolder({ participationId: actor.participationId }))
    return actor && holder && { actor, holder, home: `/p/${link}` }
  }
  const opened = await standingLinkByToken(token)
  const holder =
    opened && (await checkedHolder(opened.personId ? { personId: opened.personId } : { unit: opened.name }))
  return opened && holder && { actor: actorOfLink(opened), holder, home: `/s/${token}` }
}

async function fieldsOf(request: Request): Promise<Fields> {
  const withFiles = request.headers.get("content-type")?.startsWith("multipart/form-data")
  const copy = request.clone()
  return withFiles ? copy.formData().catch(() => new FormData()) : new URLSearchParams(await copy.text())
}

/** The page's script puts the question into the form. Without it, a page asks, and carries all that was typed. */
async function ask(
  request: Request,
  { actor, holder, home }: Visitor,
  fields: Fields,
  refusal?: Refusal,
): Promise<Response> {
  const locale = await currentLocale()
  const t = wordsFor(locale, "links")
  const refused = refusal && refusalWords(refusal, locale)
  const asked = await digitsQuestion(holder, actor.kind === "delegate" ? actor.participationId : null)
  const box = <DigitsBox {...asked} locale={locale} refused={refused} />
  // The framework refuses a static import of it, for fear that it reaches a browser.
  const { renderToStaticMarkup } = await import("react-dom/server")
  if (isByScript(request)) return Response.json({ question: renderToStaticMarkup(box) })
  const { pathname, search } = new URL(request.url)
  const carried = [...fields].map(([name, value], at) => ({ name, value, key: `${at}` }))
  return linkPage(
    { home, title: t("check.title") },
    <LinkForm name="digits" action={pathname + search} withFiles={fields instanceof FormData}>
      {box}
      {carried.map(({ name, value, key }) =>
        typeof value === "string" ? (
          <input key={key} type="hidden" name={name} value={value} />
        ) : (
          value.size > 0 && <Upload key={key} name={name} label={t("check.fileAgain", { name: value.name })} required />
        ),
      )}
    </LinkForm>,
  )
}

function withFields({ url, method, headers: sent }: Request, body: Fields): Request {
  const headers = new Headers(sent)
  for (const name of ["content-type", "content-length"]) headers.delete(name)
  return new Request(url, { method, headers, body })
}

/**
 * Makes a route that takes posts below a link, as `route` does. Before one that acts in the holder's name, an unknown phone is asked
 * for four digits. `arrived`: when the post came, however long the check has waited for the database.
 */
export const checkedRoute = <C extends { params: Promise<Params> }>(
  path: keyof typeof ACTS,
  limits: Parameters<typeof route>[0],
  handler: (request: Request, context: C, arrived: Date) => Promise<Response>,
) =>
  route(limits, async (request: Request, context: C): Promise<Response> => {
    const arrived = clock.now()
    const params = await context.params
    const decision = decisionOf(path, params)
    const visitor = decision !== "open" && (await asksDigits()) ? await visitorOf(params) : null
    if (!visitor) return handler(request, context, arrived)
    const { actor } = visitor
    if (
      actor.kind === "delegate" &&
      REVERSIBLE_ACTS.includes(params.form ?? path) &&
      (await isLinkEnough(actor.participationId))
    )
      return handler(request, context, arrived)
    const fields = await fieldsOf(request)
    const digits = fields.get(DIGITS_FIELD)
    fields.delete(DIGITS_FIELD)
    // The handler gets exactly the fields that were judged here.
    const take = (): Promise<Response> => handler(withFields(request, fields), context, arrived)
    const isOpen =
      typeof decision === "function" && fields instanceof URLSearchParams && (await decision(fields, visitor.actor))
    if (isOpen || isKnownPhone(visitor.holder, request.headers.get("cookie"))) return take()
    if (typeof digits !== "string") return ask(request, visitor, fields)
    const tried = await tryDigits(visitor.actor, visitor.holder, digits, arrived)
    if (!tried.ok) return ask(request, visitor, fields, tried.refusal)
    const response = await take()
    const { name, value } = phoneCookie(visitor.holder, checkKey())
    response.headers.append("Set-Cookie", lastingCookie(name, value, "/"))
    return response
  })
