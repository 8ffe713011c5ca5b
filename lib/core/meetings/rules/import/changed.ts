import { textOf } from "@/lib/kernel/sheets/sheet"
import type { SheetRecord } from "./schema"

type Cells = SheetRecord["cells"]

const CANCELLED_STATE = /取消|作废|撤销|撤回|驳回|拒绝|未通过|cancel|withdrawn|reject|declined/i
const CANCELLED_TITLE = /[(（【[]\s*(?:已|本次)?取消\s*[)）】\]]|^已取消[\s:：]|已取消$|[\s:：—-]取消$/
/** The note begins by saying so, perhaps after the reason. 合影取消 and 如遇雨，取消 cancel no meeting. */
const CANCELLED_NOTE =
  /^[(（【]?(?:因[^,，。;；]{1,12}[,，]|因故|因事)?(?:本次|本场|该|此)?(?:会议?|活动)?(?:已经?|现已?|临时)?取消了?(?:$|[\s,，。;；!！(（)）】])/

const CHANGE = /取消|改[至到期]|延期|延后|推迟|顺延|(?:提前|调整)[至到]/
/** 审议关于推迟选举的决定 is what the meeting is about. */
const SUBJECT = /关于|审议|听取|讨论|研究/

/** True when the state, the title or the note of a row says that its meeting does not take place. */
export const isCancelled = ({ state, title, note, description }: Cells): boolean =>
  CANCELLED_STATE.test(textOf(state)) ||
  CANCELLED_TITLE.test(textOf(title).trim()) ||
  CANCELLED_NOTE.test(textOf(note ?? description).trim())

/** The words of a note, or behind a title, by which the meeting may not take place as written: 改至1月27日, 延期. */
export function changeIn(title: string, note: string): { field: "title" | "note"; value: string } | null {
  const saysChange = (clause: string): boolean => CHANGE.test(clause) && !SUBJECT.test(clause)
  if (
    title
      .split(/[\s(（【,，]/)
      .slice(1)
      .some(saysChange) ||
    /(?:改期|延期|推迟)$/.test(title)
  )
    return { field: "title", value: title.slice(-60) }
  const sentence = note.split(/[。;；]/).find(saysChange)
  return sentence === undefined ? null : { field: "note", value: sentence.trim().slice(0, 60) }
}
