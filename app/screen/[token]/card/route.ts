import { createHash } from "node:crypto"
import { hasTag } from "@/app/feeds/feed-answer"
import { cardAt } from "@/lib/integration/screens/queries/cards"
import { cardInput } from "@/lib/integration/screens/schema"
import { cardPicture } from "@/lib/integration/screens/templates/card"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"
import { readCardsInput } from "../cards"

/** The picture for one seat. A device that sends the last ETag gets 304 until it changes, and nothing is drawn. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
  const read = await readCardsInput((await params).token, request, cardInput)
  if (read instanceof Response) return read
  const { roomId, ask } = read
  const text = await cardAt(roomId, ask, clock.now())
  const tag = `"${createHash("sha256")
    .update(JSON.stringify([text, ask]))
    .digest("base64url")}"`
  const headers = { ETag: tag, "Cache-Control": "private, no-cache" }
  if (hasTag(request.headers.get("if-none-match"), tag)) return new Response(null, { status: 304, headers })
  const picture = new Uint8Array(await cardPicture(text, ask))
  const type = ask.format === "png" ? "image/png" : "image/jpeg"
  return new Response(picture, {
    headers: { ...headers, "Content-Type": type, "Content-Length": String(picture.length) },
  })
})
