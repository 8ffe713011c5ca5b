import { answerForm } from "@/app/_link/answer-form"
import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import type { FormResult } from "@/app/_link/parts"
import { readReply } from "@/app/_link/reply-fields"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { readInput } from "@/lib/platform/input"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { answerReplyForm, replyPageFor } from "@/lib/workflows/personal-page/store/reply"
import type { LinkContext } from "../context"
import { OwnReplyForm } from "./form"

async function replyPage(link: string, result: FormResult | "saved" | "begun"): Promise<Response> {
  const delegate = await delegateByToken(link, "reply")
  const page = delegate && (await replyPageFor(delegate, clock.now()))
  if (!page) return gonePage()
  const locale = await currentLocale()
  const t = wordsFor(locale, "guestList")
  const waits = [page.own, ...page.guests].some(
    ({ answers, reply }) => reply === "COMING" && answers.some(({ isWaiting }) => isWaiting),
  )
  const outcome =
    result === "saved"
      ? { done: t(waits ? "own.savedWaiting" : "own.saved") }
      : result === "begun"
        ? { done: t("own.begun") }
        : result
  return linkPage(
    { home: `/p/${link}`, title: t("personLines.see"), welcomes: page.own.reply === "NONE", ...outcome },
    <OwnReplyForm {...{ page, link }} words={{ t, locale }} />,
  )
}

/** The attendee's own reply: coming or not, days, choices, guests and needs. */
export const GET = route({}, async (request: Request, { params }: LinkContext) =>
  replyPage(
    (await params).link,
    (["saved", "begun"] as const).find((state) => new URL(request.url).searchParams.has(state)) ?? {},
  ),
)

export const POST = checkedRoute(
  "/reply",
  { writes: true, bytes: 200_000 },
  async (request: Request, { params }: LinkContext, arrived) => {
    const { link } = await params
    const delegate = await delegateByToken(link, "reply", "write")
    if (!delegate) return gonePage()
    const reply = readInput(ownReplyInput, readReply(new URLSearchParams(await request.text())))
    const outcome = reply.ok ? await editPlan(answerReplyForm)(delegate, reply.value, arrived) : reply
    return answerForm(request, outcome, {
      next: () => `/p/${link}/reply?saved`,
      again: ({ words }) => replyPage(link, { refused: words }),
    })
  },
)
