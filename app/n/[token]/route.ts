import { answerForm, typedIn } from "@/app/_link/answer-form"
import { crashPage } from "@/app/_link/document"
import { answerInput } from "@/lib/integration/neighbours/schema/inputs"
import { answerRequest } from "@/lib/integration/neighbours/store/requests"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { route } from "@/lib/platform/route"
import { answerPage } from "./answer-page"

type Context = { params: Promise<{ token: string }> }

export const GET = route({}, async (_: Request, { params }: Context) =>
  answerPage((await params).token).catch(crashPage),
)

export const POST = route({ writes: true, bytes: 4000 }, async (request: Request, { params }: Context) => {
  const { token } = await params
  const typed = typedIn(new URLSearchParams(await request.text()))
  const input = readInput(answerInput, typed)
  const outcome = input.ok ? await answerRequest(token, input.value, clock.now()) : input
  return answerForm<unknown>(request, outcome, {
    next: () => `/n/${token}`,
    again: (refused) => answerPage(token, { ...refused, typed }),
  })
})
