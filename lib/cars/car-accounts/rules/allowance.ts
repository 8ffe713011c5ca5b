import { groupedBy } from "@/lib/kernel/grouped"
import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { type Entry, type NamedPayer, payerKey } from "../schema/money"
import { costOf, standingEntries, sumOf } from "./entries"

/** Nothing is forecast from fewer days. */
const LEAST_DAYS = 14

export const isCost = ({ kind }: Pick<Entry, "kind">): boolean => kind === "TRIP" || kind === "OTHER"

/** The days of a year, and how many of them have begun on `today`. */
function daysOfYear(year: number, today: string): { days: number; passed: number } {
  const days = daysBetween(`${year}-01-01`, `${year + 1}-01-01`)
  return { days, passed: Math.max(0, Math.min(days, daysBetween(`${year}-01-01`, today) + 1)) }
}

/** From 0 to 1. */
export function yearProgress(year: number, today: string): number {
  const { days, passed } = daysOfYear(year, today)
  return passed / days
}

/** Amounts are fen. */
export type Allowance = {
  readonly payer: NamedPayer
  /** As it was set for the year. */
  readonly base: number
  /** With what was added later. */
  readonly granted: number
  readonly used: number
  readonly balance: number
  /** The whole year's use at the pace so far. */
  readonly forecast: number | null
  /** The day on which the allowance ends at that pace, if that is within the year. */
  readonly runsOutOn: string | null
  /** The part of the allowance that falls on the days so far, less what was used. */
  readonly saved: number
  readonly warning: "overdrawn" | "runsOut" | "low" | null
}

/** The allowance in one payer's entries of one year; null when they have none. */
export function allowanceOf(entries: readonly Entry[], year: number, today: string): Allowance | null {
  const base = sumOf(entries.filter(({ kind }) => kind === "GRANT"))
  const payer = entries[0]?.payer
  if (!payer?.id || base <= 0) return null
  const granted = sumOf(entries.filter((entry) => !isCost(entry)))
  const used = costOf(entries.filter(isCost))
  const balance = sumOf(entries)
  const { days, passed } = daysOfYear(year, today)
  const isRunning = passed > 0 && today.startsWith(String(year))
  const forecast = isRunning && passed >= LEAST_DAYS ? Math.round((used * days) / passed) : null
  const runsOut = forecast !== null && forecast > granted && balance > 0
  const runsOutOn = runsOut
    ? dayAfter(`${year}-01-01`, Math.min(days - 1, Math.floor((granted * passed) / used)))
    : null
  const isLow = isRunning && balance * 10 < granted
  const warning = balance < 0 ? "overdrawn" : runsOut ? "runsOut" : isLow ? "low" : null
  const saved = Math.round((granted * passed) / days) - used
  return { payer, base, granted, used, balance, forecast, runsOutOn, saved, warning }
}

const byPayer = (entries: readonly Entry[]): Entry[][] => [
  ...groupedBy(entries, ({ payer }) => payerKey(payer)).values(),
]

/** The allowances in a year's entries, in the order in which they were given. */
export const allowancesOf = (entries: readonly Entry[], year: number, today: string): Allowance[] =>
  byPayer(entries).flatMap((own) => allowanceOf(own, year, today) ?? [])

/** One payer's month. With an allowance, opening + granted − used = closing. */
export type Statement = {
  readonly payer: NamedPayer
  readonly hasAllowance: boolean
  readonly opening: number
  readonly granted: number
  readonly used: number
  readonly closing: number
  readonly entries: readonly Entry[]
}

/** The statements of a month ("2027-03") from its year's entries: of all who have an allowance, and of other payers with costs in it. */
export function statementsOf(entries: readonly Entry[], month: string): Statement[] {
  return byPayer(entries)
    .flatMap((own): Statement[] => {
      const inMonth = own.filter(({ day }) => day.startsWith(month))
      const allowance = allowanceOf(own, Number(month.slice(0, 4)), `${month}-01`)
      const shown = allowance ? inMonth : inMonth.filter(isCost)
      const payer = own[0]?.payer
      if (!payer || (!allowance && standingEntries(shown).length === 0)) return []
      const opening = allowance ? sumOf(own.filter(({ day }) => day < month)) : 0
      const granted = sumOf(shown.filter((entry) => !isCost(entry)))
      const used = costOf(shown.filter(isCost))
      return [
        {
          payer,
          hasAllowance: allowance !== null,
          opening,
          granted,
          used,
          closing: opening + sumOf(shown),
          entries: shown,
        },
      ]
    })
    .sort((a, b) => Number(b.hasAllowance) - Number(a.hasAllowance))
}
