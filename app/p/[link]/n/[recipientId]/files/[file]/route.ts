import { fileAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { delegateByToken } from "@/lib/accounts/store/delegates"
import { ownLetter } from "@/lib/letters/queries"
import { letterFile } from "@/lib/letters/store/files"
import { route } from "@/lib/platform/route"
/** The official paper of one of a delegate's own notices, or one of its annexes. */
export const GET = route(
  {},
  async (_: Request, { params }: { params: Promise<{ link: string; recipientId: string; file: string }> }) => {
    const { link, recipientId, file } = await params
    const delegate = await delegateByToken(link)
    const letter = delegate && (await ownLetter(delegate, recipientId))
    const made = letter && file !== "docx" && (await letterFile(letter.id, file))
    return made ? fileAnswer(made) : new Response(null, { status: 404 })
  },
)
