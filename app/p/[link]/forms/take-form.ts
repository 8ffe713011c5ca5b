import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { messageOfData } from "@/lib/kernel/sentence"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"
import { gonePage } from "../document"
import { ownWords } from "../words"
import { FORMS, PAGE_OF_FORM } from "./forms"

/**
 * Takes a form of a delegate's pages, and leads to their page with the result (`?said=`, `?refused=`). The page's script gets
 * that address, or the refusal in words, so that it can keep what was typed. `fields` is asked only for a link that is valid.
 * `page`: where it leads, if that depends on more than the form; it ends with "?" or "&".
 */
export async function takeForm(
  request: Request,
  { link, form, page = `${PAGE_OF_FORM[form] ?? ""}?` }: { link: string; form: string; page?: string },
  fields: () => Promise<unknown>,
): Promise<Response> {
  const take = FORMS.get(form)
  const delegate = take && (await delegateByToken(link))
  if (!take || !delegate) return gonePage()
  const outcome = await take(delegate, await fields())
  const location = `/p/${link}${page}${outcome.ok ? `said=${outcome.value}` : `refused=${outcome.refusal.code}`}`
  if (request.headers.get("accept") !== "application/json")
    return new Response(null, { status: 303, headers: { location } })
  if (outcome.ok) return Response.json({ location })
  const { refusals } = await ownWords()
  const { code, what, most } = outcome.refusal
  const values = { ...TASK_FILE_LIMITS, ...(typeof most === "number" ? { most, what: String(what) } : {}) }
  const key = code === "bad_input" && most !== undefined ? "input_too_large" : code
  return Response.json({ refused: messageOfData(refusals, key, values) })
}
