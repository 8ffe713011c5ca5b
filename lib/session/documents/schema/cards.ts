import type { Locale } from "@/lib/kernel/locale"
import type { DocumentHead, DocumentInput } from "../schema"

/** The contents and seat of a card. Compared with the printed ones. */
export type CardFact = {
  /** participation id */
  id: string
  name: string
  /** Unit and post below the name; "" if they are not printed. */
  post: string
  seatId: string
  /** "主席台1排9座" */
  seat: string
  /** 城关, or the category. */
  group: string
}

export type NameCard = {
  /** As printed: names of two characters are spaced, long ones take two lines. Empty = a blank card. */
  lines: readonly string[]
  /** Character height in points, and how far the name is condensed (1 = not). */
  size: number
  scale: number
  /** Unit and post in one line or two; none if they are not printed. */
  post: readonly string[]
  /** Points. */
  postSize: number
  /** Small text on the edge, for the person who places the cards. */
  edge: string
}

/**
 * The layout of cards on A4, in millimetres. `fold`: two faces, the upper one upside down, folded in the middle.
 * Otherwise `perPage` faces one below another, repeated on the back of the sheet.
 */
export type CardSheet = {
  width: number
  height: number
  left: number
  top: number
  fold: boolean
  perPage: number
}
export type NameCardsDocument = {
  head: DocumentHead
  sheet: CardSheet
  ground: { fill: string; ink: string; soft: string }
  cards: readonly NameCard[]
  /** Where these cards are a piece of a long document: how many come before them, and how many there are in all. */
  piece?: { before: number; total: number }
  /** "从中间对折" or "双面打印", printed on the waste strip or in the footer. */
  hint: string
}

/** A card to change. `before`: the contents of the printed card, if there is one. */
export type CardTask = {
  card: CardFact
  before: { name: string; seat: string; seatId: string; post: string } | null
  why: CardReason[]
}
export type CardReason = "name" | "seat" | "post" | "meal" | "details" | "new"
export type StaleCards = {
  /** Changed or missing cards to print, in walking order. */
  print: CardTask[]
  /** Cards to remove, because the person no longer sits there. */
  remove: { id: string; name: string; seat: string; seatId: string }[]
  /** The steps of the unfinished tasks for these cards, in their order. */
  ordered?: readonly OrderedCard[]
}

/**
 * A step that a task asks for, in the reader's language. `id`: a participation, or null for all cards.
 * `to`: the id of the seat, or of the hall for all cards. Null for a card that is taken away.
 */
export type OrderedCard = { id: string | null; to: string | null; seat: string; name: string; what: string }
/** Tasks come later in the list of modules, so the caller supplies this. */
export type LoadOrderedCards = (eventId: string, meetingId: string, locale: Locale) => Promise<OrderedCard[]>

export type CardChangesDocument = {
  head: DocumentHead
  columns: { number: string; seat: string; name: string; what: string }
  rows: readonly { number: number; seat: string; name: string; what: string }[]
  total: string
}

export type CardChoice = Pick<DocumentInput, "part" | "posts">
