import { seeOther } from "@/app/_link/answer-form"
import { type Refusal, refuse } from "@/lib/kernel/outcome"
import { clientAddress } from "@/lib/platform/client-address"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { type BadInput, readInput } from "@/lib/platform/input"
import { wordsFor } from "@/lib/platform/messages"
import { refusalWords } from "@/lib/platform/refusal-words"
import { route } from "@/lib/platform/route"
import { loadRegistrationPage } from "@/lib/workflows/registration/queries/open"
import { REGISTRATION_LIMITS, registrationInput } from "@/lib/workflows/registration/schema"
import { submitRegistration } from "@/lib/workflows/registration/store/submit"
import { RegistrationForm, readRegistration, type Typed } from "./form"
import { missingPage, publicPage } from "./frame"

type Context = { params: Promise<{ key: string }> }

async function formPage(key: string, after?: "sent" | { typed: Typed; refusal: Refusal }): Promise<Response> {
  const page = await loadRegistrationPage(key, clock.now())
  if (!page) return missingPage("link")
  const locale = await currentLocale()
  const t = wordsFor(locale, "registration")
  if (after === "sent") {
    const { hoursToConfirm: hours, perAddress: most } = REGISTRATION_LIMITS
    const again = (
      <a href="?" className="text-blue">
        {t("sent.another")}
      </a>
    )
    return publicPage(
      page.event,
      { done: page.isByMail ? t("sent.byMail", { hours, most }) : t("confirmed.pending") },
      again,
    )
  }
  if (!page.isOpen) return publicPage(page.event, { refused: refusalWords({ code: "registration_closed" }, locale) })
  const status = after?.refusal.code === "too_many_registrations" ? 429 : after && 400
  return publicPage(
    page.event,
    { status, welcomes: !after, refused: after && refusalWords(after.refusal, locale) },
    <RegistrationForm {...{ page, locale }} typed={after?.typed} />,
  )
}

/** The form marks no field, so its refusal names the first that is wrong. */
function explain(refusal: BadInput): Refusal {
  const [field = ""] = refusal.fields
  if (refusal.overLimit?.[0] === field && ["name", "email", "phone", "unit"].includes(field))
    return { code: "registration_too_long", field, most: refusal.most }
  return field === "name" ? { code: "name_empty" } : field === "email" ? { code: "email_missing" } : refusal
}

/** The public registration form. */
export const GET = route({}, async (request: Request, { params }: Context) =>
  formPage((await params).key, new URL(request.url).searchParams.has("sent") ? "sent" : undefined),
)

export const POST = route({ writes: true, bytes: 200_000 }, async (request: Request, { params }: Context) => {
  const { key } = await params
  const typed = readRegistration(new URLSearchParams(await request.text()))
  const input = readInput(registrationInput, typed)
  const visit = { key, sender: (await clientAddress()) ?? "", language: await currentLocale() }
  const outcome = input.ok ? await submitRegistration(visit, input.value, clock.now()) : refuse(explain(input.refusal))
  return outcome.ok ? seeOther(`/r/${key}?sent`) : formPage(key, { typed, refusal: outcome.refusal })
})
