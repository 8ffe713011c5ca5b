import type { MessageKey } from "next-intl"
import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import { disposition } from "@/lib/kernel/download-name"
import { refuseUnreadable } from "@/lib/kernel/frozen"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { messageWith } from "@/lib/kernel/sentence"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import type { PrintMoment } from "@/lib/session/documents/store/report"

type Print = (actor: UserActor, when: { now: Date; locale: Locale }) => Promise<Outcome<PrintedFile, PrintRefusal>>

const STATUS: Partial<Record<string, number>> = {
  not_signed_in: 401,
  bad_ask: 400,
  not_allowed: 403,
  no_files: 403,
  needs_hidden: 403,
}

/** Why there is no file, in one sentence. */
export const refusalAnswer = (code: MessageKey<"documents.refusal">, locale: Locale, names = ""): Response =>
  new Response(messageWith<"documents">(wordsFor(locale, "documents"), `refusal.${code}`, { names }), {
    status: STATUS[code] ?? 404,
    headers: { "Content-Type": "text/plain; charset=utf-8" },
  })

/** The file that `print` makes for the signed-in user, or one sentence. `print`: null when the request is not valid. */
export async function answerWith(request: Request, print: Print | null): Promise<Response> {
  // Prints are recorded, so prefetching must not cause one.
  if (request.headers.get("sec-purpose")?.includes("prefetch")) return new Response(null, { status: 204 })
  const actor = await currentActor()
  const locale = await currentLocale()
  if (!actor) return refusalAnswer("not_signed_in", locale)
  if (!print) return refusalAnswer("bad_ask", locale)
  const printed = await print(actor, { now: clock.now(), locale }).catch(refuseUnreadable)
  if (printed.ok) return fileAnswer(printed.value)
  const { refusal } = printed
  return refusalAnswer(refusal.code, locale, "names" in refusal ? refusal.names : "")
}

/** A file as an answer. Archives and uploads are only saved, never shown. */
export function fileAnswer({ bytes, fileName, contentType }: PrintedFile): Response {
  return new Response(new Uint8Array(bytes), {
    headers: {
      "Content-Type": contentType,
      "Content-Disposition": disposition(fileName, /zip|octet-stream/.test(contentType) ? "attachment" : "inline"),
      "Content-Length": String(bytes.byteLength),
      "Cache-Control": "private, no-store",
      "X-Content-Type-Options": "nosniff",
    },
  })
}

/** A route handler for papers of an event. `schema` reads the parameters of the address, with `eventId` among them. */
export const paperRoute = <Input>(
  schema: z.ZodType<Input>,
  print: (actor: UserActor, input: Input, when: PrintMoment) => ReturnType<Print>,
) =>
  route({ writes: true }, async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
    const input = schema.safeParse({ ...Object.fromEntries(new URL(request.url).searchParams), ...(await params) })
    return answerWith(request, input.success ? (actor, when) => print(actor, input.data, when) : null)
  })
