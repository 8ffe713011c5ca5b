/** 会前一天, 会前两小时. */
export const GATES = ["eve", "twoHours"] as const

/** A line of a day on the overview. Parallel meetings of one heading share a line (`count` > 1). */
export type DayLine = {
  id: string
  title: string
  kind: string
  from: number
  to: number
  depth: number
  count: number
  blocked: boolean
}
