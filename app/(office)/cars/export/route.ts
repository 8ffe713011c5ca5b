import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { exportAsk } from "@/lib/cars/car-accounts/schema/papers"
import { exportList } from "@/lib/cars/car-accounts/store/papers"
import { route } from "@/lib/platform/route"

/** A list of the fleet, the register or an account, as a spreadsheet or a PDF. */
export const GET = route({ writes: true }, async (request: Request) => {
  const ask = exportAsk.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, ask.success ? (actor, when) => exportList(actor, ask.data, when) : null)
})
