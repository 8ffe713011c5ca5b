import { checkedRoute } from "@/app/_link/checked-route"
import { takeForm } from "../take-form"

/** The receipt of a large unit, percent-encoded (bytes). */
const LARGEST = 190_000

/** Takes the forms of a delegate's pages that have no file. With `?home`, a form of another page leads back to the home. */
export const POST = checkedRoute(
  "/forms/[form]",
  { writes: true, bytes: LARGEST },
  async (request: Request, { params }: { params: Promise<{ link: string; form: string }> }) => {
    const page = new URL(request.url).searchParams.has("home") ? "?" : undefined
    return takeForm(request, { ...(await params), page }, async () => {
      const fields = new URLSearchParams(await request.text())
      for (const name of ["partners", "staying"]) if (fields.has(name)) fields.set(name, fields.getAll(name).join(" "))
      return Object.fromEntries(fields)
    })
  },
)
