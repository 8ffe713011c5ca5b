import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { slipsInput } from "@/lib/cars/car-accounts/schema/papers"
import { printSlips } from "@/lib/cars/car-accounts/store/papers"
import { route } from "@/lib/platform/route"

/** 派车单 as a PDF: `?trip=` one, or `?day=` all of a day. */
export const GET = route({ writes: true }, async (request: Request) => {
  const input = slipsInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, input.success ? (actor, when) => printSlips(actor, input.data, when) : null)
})
