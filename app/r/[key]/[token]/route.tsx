import { Send } from "@/components/ui/link-fields"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { refusalWords } from "@/lib/platform/refusal-words"
import { route } from "@/lib/platform/route"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { loadConfirmationPage } from "@/lib/workflows/registration/queries/open"
import { confirmRegistration } from "@/lib/workflows/registration/store/admit"
import { missingPage, publicPage } from "../frame"

type Context = { params: Promise<{ key: string; token: string }> }

/** The link of a confirmation mail. Mail scanners open links, so only the button confirms. */
export const GET = route({}, async (_: Request, { params }: Context) => {
  const { key, token } = await params
  const link = await loadConfirmationPage(key, token, clock.now())
  const entry = link?.entry
  if (!link || !entry) return missingPage(link ? "token" : "link")
  const t = wordsFor(await currentLocale(), "registration")
  if (entry.state !== "UNCONFIRMED")
    return publicPage(link.event, { done: t(entry.state === "PENDING" ? "confirmed.pending" : "confirmed.done") })
  return publicPage(
    link.event,
    {},
    <form method="post">
      <p className="mt-0 break-words">{t("confirm.lead", { name: entry.name, email: entry.email })}</p>
      <Send>{t("confirm.send")}</Send>
    </form>,
  )
})

export const POST = route({ writes: true }, async (_: Request, { params }: Context) => {
  const given = await params
  const link = await loadConfirmationPage(given.key, given.token, clock.now())
  if (!link) return missingPage("link")
  const outcome = await editPlan(confirmRegistration)(THE_PROGRAM, given, clock.now())
  const locale = await currentLocale()
  if (outcome.ok)
    return publicPage(link.event, { done: wordsFor(locale, "registration")(`confirmed.${outcome.value}`) })
  if (outcome.refusal.code === "registration_expired") return missingPage("token")
  return publicPage(link.event, { status: 400, refused: refusalWords(outcome.refusal, locale) })
})
