import { gonePage } from "@/app/_link/document"
import { ownWords } from "@/app/_link/words"
import { fileAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { loadOwnFile } from "@/lib/day/materials/queries/attachments"
import { route } from "@/lib/platform/route"
import { closedPage, type PaperContext } from "../open-paper"

/** An attachment of a meeting or an item to which the holder of the link is invited. */
export const GET = route({}, async (_: Request, { params }: PaperContext) => {
  const { link, materialId } = await params
  const reader = await delegateByToken(link, "papers")
  if (!reader) return gonePage()
  const file = await loadOwnFile(reader, materialId)
  return file ? fileAnswer(file) : closedPage(link, await ownWords(), "attachments")
})
