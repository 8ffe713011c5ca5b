import { isMostly } from "@/lib/core/imports/rules/samples"
import type { States, ToldColumn } from "@/lib/core/imports/schema/list"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { isVenueName } from "./places"

const OF_BUILDINGS =
  /(?:楼|楼[号名]|[栋幢]|[校院园]区|建筑物?)(?:名称)?$|\b(?:building|block|campus|wing|house)(?: name)?$/iu

/** In a list without a column of venues, a column whose heading or whose cells name buildings is that column. */
export function holdsBuildings(column: ToldColumn, all: readonly ToldColumn[]): boolean {
  if (column.known.length > 0 || column.sample.length === 0 || all.some(({ known }) => known.includes("venue")))
    return false
  const namesBuildings = (other: ToldColumn): boolean => other.known.length === 0 && isMostly(other, isVenueName)
  const hasRooms = all.some(({ known }) => known.includes("name"))
  if (all.some(namesBuildings)) return hasRooms && namesBuildings(column)
  return (
    OF_BUILDINGS.test(column.heading) &&
    column.sample.every((cell) => yesOrNo(textOf(cell)) === null || /\d/.test(textOf(cell)))
  )
}

const IN_USE =
  /^(?:是否|能否|可否)?(?:启用|可用|在用|开放|有效|可?预[订约定])(?:状态)?$|^(?:is )?(?:active|enabled|available|bookable|in (?:use|service)|open)\??$/iu
const OUT_OF_USE =
  /^(?:是否)?已?(?:停用|禁用|关闭)$|^(?:is )?(?:inactive|disabled|closed|archived|out of (?:use|service))\??$/iu

/** A column of yes and no that says which rooms are in use, or which are not. */
export function statesOfUse(heading: string, texts: readonly string[]): States | null {
  const isInverse = OUT_OF_USE.test(heading)
  if ((!isInverse && !IN_USE.test(heading)) || !texts.some((text) => yesOrNo(text) !== null)) return null
  const gone = texts.filter((text) => yesOrNo(text) === isInverse)
  return { gone, unknown: texts.filter((text) => yesOrNo(text) === null), isSure: true }
}
