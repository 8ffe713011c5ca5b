import type { z } from "zod"
import { cardsIn } from "@/lib/integration/screens/queries/cards"
import { screenByToken } from "@/lib/integration/screens/queries/screens"
import { CARD_PIXELS, type CardLook } from "@/lib/integration/screens/schema"
import type { Locale } from "@/lib/kernel/locale"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { readInput } from "@/lib/platform/input"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "@/lib/session/documents/rules/paper"

/** The room of a link for name cards, with what the device asks for; or the answer that refuses it. */
export async function readCardsInput<S extends z.ZodType>(
  token: string,
  request: Request,
  schema: S,
): Promise<{ roomId: string; ask: z.output<S> } | Response> {
  const roomId = (await screenByToken(token, "nameCards"))?.roomId
  if (!roomId) return new Response(null, { status: 404 })
  const input = readInput(schema, Object.fromEntries(new URL(request.url).searchParams))
  if (input.ok) return { roomId, ask: input.value }
  const text = wordsFor(await currentLocale(), "screens")("cards.wrong", {
    ...CARD_PIXELS,
    fields: input.refusal.fields.join(),
  })
  return new Response(text, { status: 400, headers: { "Content-Type": "text/plain; charset=utf-8" } })
}

/** The cards of a room, each with the words of its seat and the path of its picture. */
export async function listedCards(
  token: string,
  roomId: string,
  { meeting: meetingId, ...look }: CardLook,
  locale: Locale,
) {
  const { meeting, seats } = await cardsIn(roomId, meetingId, clock.now())
  const t = wordsFor(locale, "documents")
  const search = {
    ...look,
    width: String(look.width),
    height: String(look.height),
    ...(meetingId && { meeting: meetingId }),
  }
  return {
    meeting,
    seats: seats.map(({ seatId: seat, label, name }) => ({
      seat,
      label: seatWords({ t }, label),
      name,
      path: `/screen/${token}/card?${new URLSearchParams({ seat, ...search })}`,
    })),
  }
}
