import { type Cell, textOf } from "./sheet"

const DITTO = /^(?:[〃″]+|"{1,2}|同上|同前|ditto)$/i

export const isDitto = (cell: Cell): boolean => typeof cell === "string" && cell.length < 8 && DITTO.test(cell.trim())

const REMARK =
  /^(?:[※★*#●]|```|~~~|(?:合计|总计|共计|小计|说明|备注|附注|注|附件|填表人?|填报人?|制表人?|审核人?|联系人|联系电话|打印日期|制表日期|抄送|印发)(?:[:：\s（(\d]|$|共))/u

/** True for a line that belongs to the sheet and not to its list: 合计 12 人, 注：…, 填表人：…. */
export const isRemark = (text: string): boolean => REMARK.test(text)

/** True for the last line of a list that counts it: 合计, 12 人. */
export function isTotal({ cells }: { readonly cells: Readonly<Record<string, Cell>> }): boolean {
  return Object.values(cells).some((cell) => /^(?:合计|总计|小计|共计|total)[:：]?$/i.test(textOf(cell).trim()))
}
