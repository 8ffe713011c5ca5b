import { route } from "@/lib/platform/route"
import { takeForm } from "../take-form"

/** The receipt of a large unit, percent-encoded (bytes). */
const LARGEST = 190_000

/** Takes the forms of a delegate's pages that have no file. */
export const POST = route(
  { writes: true, bytes: LARGEST },
  async (request: Request, { params }: { params: Promise<{ link: string; form: string }> }) =>
    takeForm(request, await params, async () => Object.fromEntries(new URLSearchParams(await request.text()))),
)
