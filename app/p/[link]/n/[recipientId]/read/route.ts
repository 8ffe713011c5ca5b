import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { markRead } from "@/lib/core/notices/store/read"
import { signedInUser } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"
import { recordReading } from "@/lib/workflows/personal-page/store"

type Params = { link: string; recipientId: string }

/**
 * Marks a notice as read: posted by its page after somebody has looked at it, or by its button. Never by a GET, because
 * mail scanners and previews open links too.
 */
export const POST = route(
  { writes: true, bytes: 1_000 },
  async (_request: Request, { params }: { params: Promise<Params> }) => {
    const { link, recipientId } = await params
    const delegate = await delegateByToken(link, "home", "write")
    if (!delegate) return new Response(null, { status: 404 })
    const reading = { viewer: await signedInUser(), shownAt: clock.now() }
    if (await recordReading([{ link, participationId: delegate.participationId }], reading))
      await markRead(delegate, recipientId, reading.shownAt)
    const Location = `/p/${encodeURIComponent(link)}/n/${encodeURIComponent(recipientId)}`
    return new Response(null, { status: 303, headers: { Location } })
  },
)
