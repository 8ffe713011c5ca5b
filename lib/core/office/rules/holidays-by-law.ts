import { dayAfter, isWeekend } from "@/lib/kernel/when/days"
import { FESTIVALS, type Festival } from "@/lib/kernel/when/festival-names"
import { festivalDay } from "@/lib/kernel/when/festivals"

/** The days off of each festival, counted from the festival's own day (全国年节及纪念日放假办法 of 2024, art. 2). 春节 begins on 除夕. */
const DAYS: Readonly<Record<Festival, readonly number[]>> = {
  元旦: [0],
  春节: [-1, 0, 1, 2],
  清明节: [0],
  劳动节: [0, 1],
  端午节: [0],
  中秋节: [0],
  国庆节: [0, 1, 2],
}

/**
 * The days that are off by law in a year, each with its festival. A day that falls on a weekend is made up on a working day (art. 6),
 * and so is one that two festivals share. Only the yearly notice says on which; until then it is taken to be the next.
 */
export function daysOffByLaw(year: number): ReadonlyMap<string, Festival> {
  const off = new Map<string, Festival>()
  const owed: [string, Festival][] = []
  for (const name of [...FESTIVALS].reverse()) {
    const own = festivalDay(name, year)
    for (const day of own ? DAYS[name].map((more) => dayAfter(own, more)) : []) {
      if (isWeekend(day) || off.has(day)) owed.push([day, name])
      if (!off.has(day)) off.set(day, name)
    }
  }
  for (const [from, name] of owed) {
    let day = from
    while (isWeekend(day) || off.has(day)) day = dayAfter(day, 1)
    off.set(day, name)
  }
  return off
}
