import type { MessageKey } from "next-intl"
import { disposition } from "@/lib/documents/rules/file-name"
import type { PrintedFile, PrintRefusal } from "@/lib/documents/store/print"
import type { UserActor } from "@/lib/kernel/actor"
import { refuseUnreadable } from "@/lib/kernel/frozen"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

type Print = (actor: UserActor, when: { now: Date; locale: Locale }) => Promise<Outcome<PrintedFile, PrintRefusal>>

const STATUS: Partial<Record<string, number>> = { not_signed_in: 401, bad_ask: 400, not_allowed: 403, no_files: 403 }

/** The file that `print` makes for the signed-in user, or one sentence. `print`: null when the request is not valid. */
export async function answerWith(request: Request, print: Print | null): Promise<Response> {
  // Prints are recorded, so prefetching must not cause one.
  if (request.headers.get("sec-purpose")?.includes("prefetch")) return new Response(null, { status: 204 })
  const actor = await currentActor()
  const locale = await currentLocale()
  const sorry = (code: MessageKey<"documents.refusal">) =>
    new Response(wordsFor(locale, "documents")(`refusal.${code}`), {
      status: STATUS[code] ?? 404,
      headers: { "Content-Type": "text/plain; charset=utf-8" },
    })
  if (!actor) return sorry("not_signed_in")
  if (!print) return sorry("bad_ask")
  const printed = await print(actor, { now: clock.now(), locale }).catch(refuseUnreadable)
  if (!printed.ok) return sorry(printed.refusal.code)
  const { bytes, fileName, contentType } = printed.value
  return new Response(new Uint8Array(bytes), {
    headers: {
      "Content-Type": contentType,
      "Content-Disposition": disposition(fileName, contentType === "application/zip" ? "attachment" : "inline"),
      "Content-Length": String(bytes.byteLength),
      "Cache-Control": "private, no-store",
      "X-Content-Type-Options": "nosniff",
    },
  })
}
