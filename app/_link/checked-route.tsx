import { Upload } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { canProveIdentity, type LinkKind, type LinkTopic } from "@/lib/core/accounts/schema/link-rights"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { receiptByToken } from "@/lib/core/accounts/store/receipt-links"
import { actorOfLink, kindOfStandingLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import type { LinkHolder } from "@/lib/kernel/actor"
import type { Refusal } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { refusalWords } from "@/lib/platform/refusal-words"
import { route } from "@/lib/platform/route"
import {
  asksDigits,
  checkedHolder,
  checkKey,
  isKnownPhone,
  isLinkEnough,
  type Whose,
} from "@/lib/workflows/links/queries/check"
import { phoneCookie } from "@/lib/workflows/links/rules"
import type { CheckedHolder } from "@/lib/workflows/links/schema"
import { tryDigits } from "@/lib/workflows/links/store/check"
import { reportingReplyChanges } from "@/lib/workflows/links/store/reply-changes"
import { ACTS, type Act, actOfForm } from "./acts"
import { isByScript } from "./answer-form"
import { DIGITS_FIELD, DigitsBox, digitsQuestion } from "./digits-box"
import { gonePage } from "./document"
import { linkPage } from "./frame"
import { lastingCookie } from "./lasting-cookie"

type Params = { link?: string; token?: string; form?: string }
/** `whose`: the person or unit whose digits prove the identity. Null for a kind of link that has none. */
type Visitor = { readonly actor: LinkHolder; readonly whose: Whose | null; readonly home: string }
type Fields = FormData | URLSearchParams

const actAt = (path: keyof typeof ACTS, { form = "" }: Params): Act | undefined =>
  path === "/forms/[form]" ? actOfForm(form) : ACTS[path]

/** Null unless the link works, and its kind may write `topic`. */
async function visitorOf({ link, token = "" }: Params, topic: LinkTopic): Promise<Visitor | null> {
  const visitor = (kind: LinkKind, actor: LinkHolder, whose: Whose): Visitor => ({
    actor,
    whose: canProveIdentity(kind) ? whose : null,
    home: link === undefined ? `/s/${token}` : `/p/${link}`,
  })
  if (link === undefined) {
    const opened = await standingLinkByToken(token, topic, "write")
    if (!opened) return null
    const { personId, name: unit } = opened
    return visitor(kindOfStandingLink(opened), actorOfLink(opened), personId ? { personId } : { unit })
  }
  const delegate = await delegateByToken(link, topic, "write")
  if (delegate) return visitor(delegate.linkKind, delegate, { participationId: delegate.participationId })
  const receipt = await receiptByToken(link, topic, "write")
  return receipt && visitor(receipt.linkKind, receipt.actor, { unit: receipt.unit })
}

async function fieldsOf(request: Request): Promise<Fields> {
  const withFiles = request.headers.get("content-type")?.startsWith("multipart/form-data")
  const copy = request.clone()
  return withFiles ? copy.formData().catch(() => new FormData()) : new URLSearchParams(await copy.text())
}

/** The page's script puts the question into the form. Without it, a page asks, and carries all that was typed. */
async function ask(
  request: Request,
  { actor, home }: Visitor,
  holder: CheckedHolder,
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
 * Makes a route that takes posts below a link, as `route` does. It refuses a link whose kind may not write the act's topic. Before a
 * post that acts in the holder's name, an unknown phone is asked for four digits. A reply that changes without them is reported to
 * its owner. `arrived`: when the post came, however long the check has waited for the database.
 */
export const checkedRoute = <C extends { params: Promise<Params> }>(
  path: keyof typeof ACTS,
  limits: Parameters<typeof route>[0],
  handler: (request: Request, context: C, arrived: Date) => Promise<Response>,
) =>
  route(limits, async (request: Request, context: C): Promise<Response> => {
    const arrived = clock.now()
    const params = await context.params
    const act = actAt(path, params)
    const visitor = act && (await visitorOf(params, act.topic))
    if (!act || !visitor) return gonePage()
    const { actor, whose } = visitor
    const { decision } = act
    const take = (sent: Request): Promise<Response> => handler(sent, context, arrived)
    const takeUnproven = (sent: Request): Promise<Response> =>
      act.topic === "reply" && actor.kind === "delegate" ? reportingReplyChanges(actor, () => take(sent)) : take(sent)
    if (decision === "open" || !whose || !(await asksDigits())) return takeUnproven(request)
    const holder = await checkedHolder(whose)
    if (!holder) return gonePage()
    const fields = await fieldsOf(request)
    const digits = fields.get(DIGITS_FIELD)
    fields.delete(DIGITS_FIELD)
    // The handler gets exactly the fields that were judged here.
    const judged = withFields(request, fields)
    if (isKnownPhone(holder, request.headers.get("cookie"))) return take(judged)
    const needsNoProof =
      (act.isReversible && actor.kind === "delegate" && (await isLinkEnough(actor.participationId))) ||
      (typeof decision === "function" && fields instanceof URLSearchParams && (await decision(fields, actor)))
    if (needsNoProof) return takeUnproven(judged)
    if (typeof digits !== "string") return ask(request, visitor, holder, fields)
    const tried = await tryDigits(actor, holder, digits, arrived)
    if (!tried.ok) return ask(request, visitor, holder, fields, tried.refusal)
    const response = await take(judged)
    const { name, value } = phoneCookie(holder, checkKey())
    response.headers.append("Set-Cookie", lastingCookie(name, value, "/"))
    return response
  })
