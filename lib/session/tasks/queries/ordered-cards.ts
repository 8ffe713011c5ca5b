import { colonOf } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "@/lib/session/documents/rules/paper"
import type { OrderedCard } from "@/lib/session/documents/schema/cards"
import { type CardStep, loadCardLists } from "./card-list"
import { wordStep } from "./card-news"

function wordLine(step: CardStep, locale: Locale): OrderedCard {
  const { kind, participationId: id, toId, name, from, to } = step
  if (kind === "layAll") return { id, to: toId, seat: "", name: "", what: wordStep(step, locale) }
  const t = wordsFor(locale, "documents")
  const tasks = wordsFor(locale, "tasks")
  const seat = (at: CardStep["to"]): string => (at ? seatWords({ t }, at) : tasks("cardMoves.formerSeat"))
  const what = {
    move: t("cards.why.seat", { before: seat(from) }),
    make: t("cards.why.new"),
    putBack: t("cards.putBack"),
    remove: t("cards.remove"),
    reprint: t("cards.reprint"),
  }[kind]
  return {
    id,
    to: toId,
    seat: seat(kind === "remove" ? from : to),
    name: name ?? tasks("cardMoves.formerPerson"),
    what,
  }
}

/** The published steps that unfinished tasks have for a meeting's cards, as lines of its list of changes. Callers check permissions. */
export async function loadOrderedCards(eventId: string, meetingId: string, locale: Locale): Promise<OrderedCard[]> {
  const tasks = await db().task.findMany({
    where: { eventId, oneOff: true, area: "cards" },
    select: { id: true, area: true, kind: true, status: true },
  })
  const t = wordsFor(locale, "tasks")
  return [...(await loadCardLists(eventId, tasks)).values()].flatMap(({ published }) => {
    const parts = published.flatMap(({ heading, meetings }) =>
      meetings.filter((meeting) => meeting.meetingId === meetingId).map(({ steps }) => ({ heading, steps })),
    )
    return parts.flatMap(({ heading, steps }) => {
      const prefix = heading && parts.length > 1 ? t(`cardMoves.${heading}`) + colonOf(locale) : ""
      return steps.map((step) => wordLine(step, locale)).map((line) => ({ ...line, what: prefix + line.what }))
    })
  })
}
