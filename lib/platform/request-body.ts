import { type RequestHeaders, requestLocale } from "./locale-cookie"
import { wordsFor } from "./messages"

/** What a body may be: its size in bytes, and the seconds in which all of it must have arrived. */
export type BodyLimits = { readonly bytes: number; readonly seconds: number }

/** What is posted to open pages is a short form (bytes); the office also sends files (next.config.mjs limits them). */
export const LARGEST_FORM = 200_000
/** The seconds in which a body must have arrived, unless its route says otherwise. */
export const BODY_SECONDS = 15

/** How long a refused sender may go on, so that the answer reaches it before the connection ends (milliseconds). */
const LINGER = 2_000

/** Throws away what still comes, then ends the connection. */
async function leave(reader: ReadableStreamDefaultReader<Uint8Array>): Promise<void> {
  const timer = setTimeout(() => void reader.cancel().catch(() => undefined), LINGER)
  try {
    while (!(await reader.read()).done);
  } catch {
    // The sender has gone.
  } finally {
    clearTimeout(timer)
  }
}

/**
 * The body of a request, or the HTTP status that refuses it: 413 when it says or turns out to be too large, 408 when it
 * takes too long, 400 when it breaks off. Never keeps more than `bytes` in memory.
 */
export async function bodyWithin(
  request: Request,
  { bytes, seconds }: BodyLimits,
): Promise<Uint8Array<ArrayBuffer> | number> {
  if (Number(request.headers.get("content-length") ?? 0) > bytes) return 413
  const reader = request.body?.getReader()
  if (!reader) return new Uint8Array()
  const parts: Uint8Array[] = []
  let size = 0
  let ring = (_: "late"): void => undefined
  const late = new Promise<"late">((resolve) => {
    ring = resolve
  })
  const timer = setTimeout(() => ring("late"), seconds * 1000)
  try {
    for (;;) {
      const next = await Promise.race([reader.read(), late])
      if (next !== "late" && next.done) return Buffer.concat(parts)
      size += next === "late" ? 0 : next.value.byteLength
      if (next === "late" || size > bytes) {
        void leave(reader)
        return next === "late" ? 408 : 413
      }
      parts.push(next.value)
    }
  } catch {
    return 400
  } finally {
    clearTimeout(timer)
  }
}

/** Why a body is refused, with its limit, in the sender's language. */
export function bodySentence(status: number, { bytes, seconds }: BodyLimits, headers: RequestHeaders): string {
  const t = wordsFor(requestLocale(headers), "refusals")
  return status === 408 ? t("post_too_slow", { seconds }) : t("post_too_large", { most: bytes })
}

/** The answer to a body that is too large (413) or too slow (408). */
export const refuseBody = (status: number, limits: BodyLimits, headers: Headers): Response =>
  new Response(bodySentence(status, limits, headers), {
    status,
    headers: { "Content-Type": "text/plain; charset=utf-8", "Cache-Control": "no-store" },
  })
