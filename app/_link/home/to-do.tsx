import type { ReactNode } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { type HomeLine, NewsLine, ToDoLine } from "@/components/session/itinerary/person-lines"
import type { LinkCard } from "@/lib/core/contracts/link-cards"
import type { OwnDate } from "@/lib/workflows/personal-page/queries/series"
import { toDoOf } from "@/lib/workflows/personal-page/rules"
import type { TextSize } from "../text-size"
import { changeNotices } from "./changes"
import type { Home } from "./data"
import { isLeading } from "./series"

/** So many things to do leave the seat on the first screen of a phone. */
const MOST_TO_DO: Record<TextSize, number> = { standard: 3, large: 2, huge: 1 }

/** What cannot wait, then an invitation without a reply, the changes of the plan and other news, then the rest. `most`: how many are not folded. Opening the home counts as knowing the news, so it never is, and nor is a rating that is due. */
export function toDoRows(
  home: Home,
  later: readonly OwnDate[],
  cards: readonly LinkCard[],
  words: OwnWords,
  size: TextSize,
): { rows: ReactNode[]; most: number } {
  const { events, zone } = home
  const ofUnit = cards
    .flatMap(({ toDo = [] }) => toDo)
    .map(({ text, path, isLate }): HomeLine => {
      const urgency = isLate ? "late" : "planned"
      return { text, href: home.home + path, at: null, day: null, zone, section: "toDo", urgency }
    })
  const ofEvents = events.flatMap((event) =>
    event.lines.filter(({ isSeriesReply }) => !isSeriesReply || isLeading(event, events)),
  )
  const all = toDoOf([...ofEvents, ...home.lines, ...ofUnit])
  const lines = all.filter(({ isNews }) => !isNews)
  const messages = events.flatMap(({ link, lines: own }) =>
    own.filter(({ isNews }) => isNews).map((line) => <NewsLine key={line.text} {...{ words, line, link }} />),
  )
  const rows = lines.map((line) => {
    const event = events.find((each) => each.lines.includes(line))
    const offersSeries = Boolean(home.standing && line.isSeriesReply)
    const asked = event && { link: event.link, version: event.part.version?.number ?? 0, offersSeries }
    return <ToDoLine key={`${line.href} ${line.text}`} {...{ words, line, asked }} />
  })
  const changes = changeNotices(events, later, words)
  const pressing = lines.filter(({ urgency }) => urgency === "now").length
  // News does not fold away the first notice that waits for an answer.
  const asking = rows.filter((_, at) => messages.length > 0 && at >= pressing && lines[at]?.recipientId).slice(0, 1)
  const invitations = rows.filter((_, at) => lines[at]?.button === "reply")
  const news = [...rows.slice(0, pressing), ...invitations, ...changes, ...asking, ...messages]
  const ratings = rows.filter((_, at) => lines[at]?.button === "rate")
  const others = [...news, ...rows.slice(pressing).filter((row) => !ratings.includes(row) && !news.includes(row))]
  const shown = Math.max(MOST_TO_DO[size], news.length)
  return { rows: others.toSpliced(shown, 0, ...ratings), most: shown + ratings.length }
}
