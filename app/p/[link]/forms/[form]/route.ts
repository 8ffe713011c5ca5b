import { delegateByToken } from "@/lib/accounts/store/delegates"
import { messageOfData } from "@/lib/kernel/sentence"
import { route } from "@/lib/platform/route"
import { gonePage } from "../../document"
import { ownWords } from "../../words"
import { FORMS, PAGE_OF_FORM } from "../forms"

/** The receipt of a large unit, percent-encoded (bytes). */
const LARGEST = 190_000

/**
 * Takes a form of a delegate's pages, and leads to their page with the result (`?said=`, `?refused=`). The page's script gets
 * that address, or the refusal in words, so that it can keep what was typed.
 */
export const POST = route(
  { writes: true, bytes: LARGEST },
  async (request: Request, { params }: { params: Promise<{ link: string; form: string }> }) => {
    const { link, form } = await params
    const take = FORMS.get(form)
    const delegate = take && (await delegateByToken(link))
    if (!take || !delegate) return gonePage()
    const outcome = await take(delegate, Object.fromEntries(new URLSearchParams(await request.text())))
    const location = `/p/${link}${PAGE_OF_FORM[form] ?? ""}?${outcome.ok ? `said=${outcome.value}` : `refused=${outcome.refusal.code}`}`
    if (request.headers.get("accept") !== "application/json")
      return new Response(null, { status: 303, headers: { location } })
    const { refusals } = await ownWords()
    return Response.json(outcome.ok ? { location } : { refused: messageOfData(refusals, outcome.refusal.code) })
  },
)
