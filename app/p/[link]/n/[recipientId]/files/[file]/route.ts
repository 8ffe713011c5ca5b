import { fileAnswer, refusalAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { refuseUnreadable } from "@/lib/kernel/frozen"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"
import { handOutOwnLetter } from "@/lib/session/letters/store/files"

/** The official paper of one of a delegate's own notices, or one of its annexes. */
export const GET = route(
  {},
  async (_: Request, { params }: { params: Promise<{ link: string; recipientId: string; file: string }> }) => {
    const { link, recipientId, file } = await params
    const delegate = await delegateByToken(link)
    const made = delegate && (await handOutOwnLetter(delegate, recipientId, file).catch(refuseUnreadable))
    if (made?.ok) return fileAnswer(made.value)
    if (!made || made.refusal.code === "nothing_to_print") return new Response(null, { status: 404 })
    return refusalAnswer(made.refusal.code, await currentLocale())
  },
)
