import type { OwnDays } from "@/lib/core/office/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Ending, type Item, isStillOpen } from "../schema/item"
import { COLOURS, type Colour, type Lamp, lampOf } from "./lamp"
import { daysLate } from "./standing"

/** An item with its lamp on the day of the ledger. */
export type Line = Item & { readonly lamp: Lamp | null }
export const linesOf = (items: readonly Item[], day: string, ownDays: OwnDays): Line[] =>
  items.map((item) => ({ ...item, lamp: lampOf(item, day, ownDays) }))

/** The ledger of a day: the items that were open, and those that had ended in its year. */
export type Ledger = { readonly day: string; readonly lines: readonly Line[] }

/** `awaiting`: reported done. `pastFirst`: not closed, and late against the first date. */
export type Figures = Readonly<Record<"open" | "awaiting" | "pastFirst" | "withdrawn" | Colour | Ending, number>>

export function figuresOf({ day, lines }: Ledger): Figures {
  const count = (counts: (line: Line) => boolean): number => lines.filter(counts).length
  return {
    open: count(({ state }) => isStillOpen(state)),
    awaiting: count(({ state }) => state === "done"),
    pastFirst: count((line) => isStillOpen(line.state) && daysLate(line, day) > 0),
    withdrawn: count(({ state }) => state === "withdrawn"),
    red: count(({ lamp }) => lamp?.colour === "red"),
    yellow: count(({ lamp }) => lamp?.colour === "yellow"),
    blue: count(({ lamp }) => lamp?.colour === "blue"),
    onTime: count(({ ending }) => ending === "onTime"),
    extended: count(({ ending }) => ending === "extended"),
    late: count(({ ending }) => ending === "late"),
  }
}

export const closedOf = ({ onTime, extended, late }: Pick<Figures, Ending>): number => onTime + extended + late

/** 应办结: what is closed, and what should have been. Leaving an item open cannot improve a rate. */
export const judgedOf = (figures: Figures): number => closedOf(figures) + figures.pastFirst

/** A share in per cent with one decimal; "—" of nothing. */
export const percentText = (part: number, whole: number): string =>
  whole === 0 ? "—" : `${Math.round((1000 * part) / whole) / 10}%`

export const rateText = (figures: Figures): string => percentText(figures.onTime, judgedOf(figures))

/** The figures of each unit, those with the lowest rate first. */
export function figuresByUnit({ day, lines }: Ledger): { unit: string; figures: Figures }[] {
  const rate = (figures: Figures): number => (judgedOf(figures) === 0 ? 2 : figures.onTime / judgedOf(figures))
  return [...groupedBy(lines, ({ unit }) => unit)]
    .map(([unit, own]) => ({ unit, figures: figuresOf({ day, lines: own }) }))
    .sort((a, b) => rate(a.figures) - rate(b.figures) || a.unit.localeCompare(b.unit, "zh"))
}

export const isDueToLookAgain = ({ lookAgainOn }: Pick<Item, "lookAgainOn">, day: string): boolean =>
  lookAgainOn !== null && lookAgainOn <= day

/** Whether the supervisor has something to decide. */
export const awaitsSupervisor = (item: Pick<Item, "state" | "askedDue" | "lookAgainOn">, day: string): boolean =>
  item.state === "done" || item.askedDue !== null || isDueToLookAgain(item, day)

/** Red items first, then what the supervisor has to decide, then yellow and blue; each by its deadline. */
export function byUrgency(lines: readonly Line[], day: string): Line[] {
  const rank = (line: Line): number =>
    line.lamp?.colour === "red"
      ? 0
      : awaitsSupervisor(line, day)
        ? 0.5
        : line.lamp
          ? COLOURS.indexOf(line.lamp.colour)
          : 3
  return [...lines].sort((a, b) => rank(a) - rank(b) || a.due.localeCompare(b.due))
}
