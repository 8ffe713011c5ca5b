import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { slipsAsk } from "@/lib/cars/car-accounts/schema/papers"
import { printSlips } from "@/lib/cars/car-accounts/store/papers"
import { route } from "@/lib/platform/route"

/** 派车单 as a PDF: `?trip=` one, or `?day=` all of a day. */
export const GET = route({ writes: true }, async (request: Request) => {
  const ask = slipsAsk.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, ask.success ? (actor, when) => printSlips(actor, ask.data, when) : null)
})
