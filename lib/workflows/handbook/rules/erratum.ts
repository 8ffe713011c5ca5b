import type { Say } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import { phrases } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import type { PrintedRow, RowWords } from "../schema"
import { isSeat, meetingKey, seatPieces, withImpliedSeats } from "./implied-seats"

/** `page`: in the printed handbook. `was` is "" for a new row, and `is` for one that is gone. */
export type Correction = { readonly key: string; readonly page: number; readonly was: string; readonly is: string }

const partOf = (key: string): string => key.slice(0, key.indexOf(" "))

/** A handbook that was printed without these chapters is not wrong for lack of them. */
const OPTIONAL = ["presidium", "phones"]

/** A meeting's new title is corrected in the schedule, and not for each of its seats. */
const compared = (key: string, text: string): string =>
  isSeat({ key }) ? text.slice(seatPieces(text).title.length) : text

/** The seats of a meeting that has none any more are struck out together. */
function withWholeCharts(gone: readonly Correction[], now: readonly PrintedRow[]): Correction[] {
  const seated = new Set(now.filter(isSeat).map(meetingKey))
  const whole = gone.map((own) =>
    isSeat(own) && !seated.has(meetingKey(own))
      ? { ...own, key: meetingKey(own), was: seatPieces(own.was).title || own.was }
      : own,
  )
  return [...groupedBy(whole, ({ key }) => key).values()].flatMap((same) => same.slice(0, 1))
}

/** What has changed since a print, by its pages. A new row belongs on the page of its neighbour in the same part. */
export function correctionsSince(printed: readonly PrintedRow[], now: readonly PrintedRow[]): Correction[] {
  // A stored print may have its days as a screen words them.
  const before = new Map(withImpliedSeats(printed).map((row) => [row.key, { ...row, text: weekdaysInWords(row.text) }]))
  const lastPage = new Map([...printed].reverse().map(({ key, page }) => [partOf(key), page]))
  const wanted = now.filter(({ key }) => lastPage.has(partOf(key)) || !OPTIONAL.includes(partOf(key)))
  const changed = wanted.flatMap(({ key, text }) => {
    const old = before.get(key)
    before.delete(key)
    if (old) lastPage.set(partOf(key), old.page)
    const page = lastPage.get(partOf(key)) ?? printed.at(-1)?.page ?? 1
    return old && compared(key, old.text) === compared(key, text) ? [] : { key, page, was: old?.text ?? "", is: text }
  })
  const gone = [...before.values()].map(({ key, page, text }) => ({ key, page, was: text, is: "" }))
  return [...changed, ...withWholeCharts(gone, now)].sort((a, b) => a.page - b.page)
}

/** The chapters that say when and where, in the order in which a slip has them. */
const TIMES = ["schedule", "discussionRooms", "buses", "meals"]

/** The corrections of times and places, and then all others. */
export const timesFirst = (corrections: readonly Correction[]): Record<"times" | "others", Correction[]> => ({
  times: TIMES.flatMap((part) => corrections.filter(({ key }) => partOf(key) === part)),
  others: corrections.filter(({ key }) => !TIMES.includes(partOf(key))),
})

const piecesOf = (text: string): string[] =>
  text
    .split(" · ")
    .map((piece) => piece.trim())
    .filter(Boolean)
const ITEM_NUMBER = /^\d+\.$/

/** The sentence for a row that has come or gone. Null unless its table is still there, and says what its rows are. */
function cameOrWent(
  { key, page, was, is }: Correction,
  words: ReadonlyMap<string, RowWords>,
  t: Say<"handbook">,
  isOnLeave: boolean,
): string | null {
  const text = is || was
  const table =
    words.get(key) ??
    [...words].find(([other, { title }]) => partOf(other) === partOf(key) && text.startsWith(`${title} · `))?.[1]
  if (!table?.rowsAre) return null
  const [title = "", hotel = ""] = table.rowsAre === "room" ? piecesOf(table.title) : [table.title]
  const [name = "", detail = ""] = piecesOf(text.slice(table.title.length))
  const change = is ? "added" : isOnLeave ? "leave" : "gone"
  return t(`erratum.rows.${table.rowsAre}`, { page, title, hotel, name, detail, change })
}

/** One sentence for a correction. A print keeps only the text of a row, so the `words` of today's rows say which of its pieces is what. `onLeave`: the keys of seats that are given up for a leave. */
export function correctionSentence(
  correction: Correction,
  words: ReadonlyMap<string, RowWords>,
  t: Say<"handbook">,
  locale: Locale,
  onLeave: ReadonlySet<string> = new Set(),
): string {
  const { key, page, was, is } = correction
  const row = words.get(key)
  const whole = (text: string): string =>
    phrases(
      piecesOf(text).filter((piece) => !ITEM_NUMBER.test(piece)),
      locale,
    ).replace(/。$/, "")
  if (!row || was === "")
    return (
      cameOrWent(correction, words, t, onLeave.has(key)) ??
      t(was === "" ? "erratum.added" : "erratum.gone", { page, text: whole(is || was) })
    )
  const before = seatPieces(was)
  const after = seatPieces(is)
  if (row.rowsAre === "seat" && before.name === after.name)
    return t("erratum.moved", { page, title: after.title, name: after.name, was: before.seat, is: after.seat })
  const old = piecesOf(was)
  const lost = old.filter((piece) => !piecesOf(is).includes(piece))
  const isNew = (text: string): boolean => piecesOf(text).some((piece) => !old.includes(piece))
  const fresh = [...piecesOf(row.title).map((text) => ({ header: "", text })), ...row.cells].filter(({ text }) =>
    isNew(text),
  )
  const changes =
    lost.length === fresh.length
      ? fresh.map(({ header, text }, at) =>
          ITEM_NUMBER.test(text)
            ? t("erratum.renumbered", { number: text.slice(0, -1) })
            : t("erratum.changed", { what: header, was: lost[at] ?? "", is: text.trim() }),
        )
      : [
          ...lost.map((text) => t("erratum.without", { text })),
          ...fresh.map(({ header, text }) => t("erratum.with", { what: header, text: text.trim() })),
        ]
  const subject = phrases(
    [...piecesOf(row.title), row.cells[row.subject]?.text.trim()].filter((text) => text && !isNew(text)),
    locale,
  )
  return t("erratum.sentence", { page, subject, changes: changes.length > 0 ? phrases(changes, locale) : whole(is) })
}
