import { actOfForm } from "@/app/_link/acts"
import { answerForm, isByScript, typedIn } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import { leavePage } from "@/app/_link/home/leave-page"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { accept } from "@/lib/kernel/outcome"
import { signedInUser } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { recordReading } from "@/lib/workflows/personal-page/store"
import { loadHoldersForm } from "@/lib/workflows/personal-page/store/reply"
import { takePersonalPlaces } from "../unit/personal-link"
import { FORMS, PAGE_OF_FORM } from "./forms"

/**
 * Takes a form of a delegate's pages, and leads to their page with the result (`?said=`, `?refused=`). `fields` is asked only for a
 * link that is valid.
 * `page`: where it leads, if that depends on more than the form; it ends with "?" or "&".
 */
export async function takeForm(
  request: Request,
  { link, form, page = `${PAGE_OF_FORM[form] ?? ""}?` }: { link: string; form: string; page?: string },
  fields: () => Promise<unknown>,
): Promise<Response> {
  if (form === "unit-places") return takePersonalPlaces(link, request, fields)
  const take = FORMS.get(form)
  const act = actOfForm(form)
  const delegate = act && (await delegateByToken(link, act.topic, "write"))
  if (!take || !delegate) return gonePage()
  // A unit's page shows nothing of the liaison's own. Without the script, 已知悉 is the only sign that the home was read.
  if (PAGE_OF_FORM[form] !== "/unit")
    await recordReading([{ link, participationId: delegate.participationId }], {
      viewer: await signedInUser(),
      shownAt: clock.now(),
      isHome: form === "acknowledge" && !isByScript(request),
    })
  const given = await fields()
  const typed = typedIn(Object.entries(given ?? {}))
  const saysYes = (form === "answer" && typed.answer === "ATTEND") || form === "withdraw-leave"
  const reply = saysYes ? await loadHoldersForm(delegate, clock.now()) : null
  const outcome = await editPlan(take)(delegate, given)
  // The form has the organiser's questions, and the waiting list.
  if (
    reply?.isOpen &&
    reply.own.reply !== "COMING" &&
    (outcome.ok ? form === "answer" : outcome.refusal.code === "event_full")
  )
    return answerForm(request, accept(null), {
      next: () => `/p/${link}/reply${outcome.ok ? "?begun" : ""}`,
      back: () => "",
    })
  const next = (done: string): string => `/p/${link}${page}said=${done}`
  const leave =
    form === "leave" ? typed.scope : form === "answer" && typed.answer === "LEAVE" && `copy:${typed.recipientId}`
  // The page for leave comes again as it was typed, unless that was unreadable.
  if (leave && !outcome.ok && outcome.refusal.code !== "bad_input")
    return answerForm(request, outcome, {
      next,
      again: (refused) => leavePage(link, new URLSearchParams({ leave }), { ...refused, typed }),
    })
  return answerForm(request, outcome, {
    next,
    back: ({ code }) => `/p/${link}${page}${form === "leave" ? "leave=choose&" : ""}refused=${code}`,
  })
}
