import { refuseUnreadable } from "@/lib/kernel/frozen"
import { runAside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"
import { documentInput } from "@/lib/session/documents/schema"
import { pictureOfDocument } from "@/lib/session/documents/store/picture"
import { fileAnswer, refusalAnswer } from "../../answer"

const draw = runAside("lib/session/documents/store/picture", { pictureOfDocument })

/** A picture of the first page of a document, asked for like the document itself. 204: there is nothing to print. */
export const GET = route(
  {},
  async (request: Request, { params }: { params: Promise<{ eventId: string; kind: string }> }) => {
    const { eventId, kind } = await params
    const actor = await currentActor()
    const locale = await currentLocale()
    if (!actor) return refusalAnswer("not_signed_in", locale)
    const input = documentInput.safeParse({ ...Object.fromEntries(new URL(request.url).searchParams), kind })
    if (!input.success) return refusalAnswer("bad_ask", locale)
    const drawn = await draw(actor, eventId, input.data, { now: clock.now(), locale }).catch(refuseUnreadable)
    if (!drawn.ok) return refusalAnswer(drawn.refusal.code, locale)
    if (drawn.value === null) return new Response(null, { status: 204 })
    return fileAnswer({ bytes: drawn.value, fileName: `${kind}.png`, contentType: "image/png" })
  },
)
