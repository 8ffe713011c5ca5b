import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import { textIn } from "@/lib/kernel/worded"
import { cardName } from "@/lib/session/documents/rules/cards/changes"
import { headOf, meetingOf, type Paper, placeWords, seatWords, timeWords } from "@/lib/session/documents/rules/paper"
import type { StaleWhole } from "@/lib/session/documents/rules/printed/outdated"
import type { DocumentHead } from "@/lib/session/documents/schema"
import type { CardLine, PlaceOf } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"
import { byTitle } from "./by-title"
import { placeText } from "./place-text"
import { headingOf } from "./record"

/** The data of templates/late-change.typ. */
export type ChangeSheet = {
  readonly head: DocumentHead
  readonly lines: readonly { readonly title: string; readonly texts: readonly string[] }[]
  readonly meetings: readonly {
    readonly title: string
    readonly when: string
    readonly rows: readonly { readonly seat: string; readonly name: string; readonly what: string }[]
  }[]
}

/**
 * 临时变动办理单: what has changed, and for each meeting the cards to touch in walking order, to be ticked off. `listed`:
 * meetings whose cards have a sheet of their own. `publishedIn`: the number of the version that published the change.
 * `whole`: the outdated prints of the whole event, which need other paper and are only named.
 */
export function changeSheet(
  paper: Paper,
  record: ChangeRecord,
  listed: ReadonlySet<string>,
  enteredBy: string,
  publishedIn: number | null,
  whole: StaleWhole,
): ChangeSheet {
  const { t, locale, plan } = paper
  const inWords = (place: PlaceOf): string => placeText(place, plan.event.zone, locale, t("unscheduled"))
  const what = t(`change.what.${headingOf(record)}`)
  const { approvedBy, places, answers, seats } = record
  const { version } = paper
  const overtaken =
    publishedIn && version && version > publishedIn ? [t("change.overtaken", { publishedIn, version })] : []
  const outdated = [
    ...whole.programme.map((kind) => t(`kind.${kind}`)),
    ...(whole.slips.size > 0 ? [t("reprint.slips", { count: whole.slips.size })] : []),
  ]
  const lines = [
    { title: t("change.version"), texts: overtaken },
    { title: t("change.approvedBy"), texts: [approvedBy] },
    { title: t("change.enteredBy"), texts: record.presenceId ? [enteredBy] : [] },
    {
      title: t("change.places"),
      texts: places.map(({ title, was, is }) => t("change.moved", { title, was: inWords(was), is: inWords(is) })),
    },
    ...byTitle(answers).map(({ title, parts }) => ({
      title: textIn(title, locale),
      texts: parts.flatMap((part) => part.lines.map(({ words }) => textIn(words, locale))),
    })),
    { title: t("change.pack"), texts: [t("change.onlyChanged")] },
    { title: t("change.outdated"), texts: outdated.length > 0 ? [...outdated, t("change.reprintWhole")] : [] },
  ]
  return {
    head: headOf(
      paper,
      t("title.lateChange", { name: cardName(paper, record.subject.id, record.subject.name), what }),
      "",
    ),
    lines: lines
      .map((line) => ({ ...line, texts: line.texts.filter(Boolean).map(weekdaysInWords) }))
      .filter((line) => line.texts.length > 0),
    meetings: seats.flatMap(({ meetingId, title, cards }) => {
      const meeting = meetingOf(paper, meetingId)
      if (!meeting || listed.has(meetingId)) return []
      const when = [timeWords(paper, meeting), placeWords(paper, meeting.roomId)].filter(Boolean).join(" · ")
      return { title, when, rows: cardsInOrder(cards).map((card) => rowOf(paper, card)) }
    }),
  }
}

/** Cards are taken away first, so that no seat ever has two. */
const cardsInOrder = (cards: readonly CardLine[]): CardLine[] => [
  ...cards.filter(({ to }) => !to),
  ...cards.filter(({ to }) => to),
]

function rowOf(
  paper: Paper,
  { participationId, name, from, to }: CardLine,
): ChangeSheet["meetings"][number]["rows"][number] {
  const { t } = paper
  const seat = to ?? from
  const before = from ? seatWords(paper, from) : ""
  const what = !to
    ? t("cards.remove")
    : !from
      ? t("cards.why.new")
      : from.seatId === to.seatId
        ? t("change.reprint")
        : t("cards.why.seat", { before })
  return { seat: seat ? seatWords(paper, seat) : "", name: cardName(paper, participationId, name), what }
}
