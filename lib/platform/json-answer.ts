/** Shorter answers are not worth packing (characters). */
const PACKED_FROM = 8_000

/** JSON that no cache keeps, for what is asked many times a second. */
export function jsonAnswer(value: unknown, status = 200): Response {
  const text = JSON.stringify(value)
  const caching = text.length < PACKED_FROM ? "no-store, no-transform" : "no-store"
  return new Response(text, { status, headers: { "Content-Type": "application/json", "Cache-Control": caching } })
}
