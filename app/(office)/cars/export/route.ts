import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { exportInput } from "@/lib/cars/car-accounts/schema/papers"
import { exportList } from "@/lib/cars/car-accounts/store/papers"
import { route } from "@/lib/platform/route"

/** A list of the fleet, the register or an account, as a spreadsheet or a PDF. */
export const GET = route({ writes: true }, async (request: Request) => {
  const input = exportInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, input.success ? (actor, when) => exportList(actor, input.data, when) : null)
})
