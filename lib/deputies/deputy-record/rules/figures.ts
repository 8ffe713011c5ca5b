import { sumOf } from "@/lib/day/votes/rules/count"
import { FIGURES, type Figure, type PointTable, type RecordLine } from "../schema/record"

/** The lines that are not struck out. */
export const standingLines = (lines: readonly RecordLine[]): RecordLine[] =>
  lines.filter(({ struckFor }) => struckFor === undefined)

export const countOf = (lines: readonly RecordLine[], wanted: Figure): number =>
  lines.filter(({ figure, struckFor }) => figure === wanted && struckFor === undefined).length

/** A table in which nothing gives or takes a point is none. */
export const hasPoints = (table: PointTable): boolean => FIGURES.some((figure) => Boolean(table[figure]?.each))

const rounded = (points: number): number => Math.round(points * 100) / 100 || 0

/** The points of one deputy's year for one figure. Its cap limits a deduction too. */
export function pointsFor(lines: readonly RecordLine[], figure: Figure, table: PointTable): number {
  const { each = 0, most = Number.POSITIVE_INFINITY } = table[figure] ?? {}
  return rounded(Math.max(-most, Math.min(most, each * countOf(lines, figure))))
}

export const totalPoints = (lines: readonly RecordLine[], table: PointTable): number =>
  rounded(sumOf(FIGURES.map((figure) => pointsFor(lines, figure, table))))
