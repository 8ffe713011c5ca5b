import type { Assumption, FileRecord } from "../../schema/record"
import { cameInPart, leaveIn, type Mark } from "./marks"

export const isRemarkHeading = (heading: string): boolean => /备\s*注|说明|附注|remark|note/i.test(heading)

/** `decided`, `onLeave`: what the columns 批准 and 是否请假 say. `hints`: what other cells of the row say of leave. */
type LeaveFacts = {
  readonly decided?: boolean
  readonly onLeave?: boolean
  readonly hints: readonly (boolean | undefined)[]
}

/** Whether somebody had leave. It is refused only where the row says so, and missing only where nothing in the row speaks of it. */
export function settleLeave(mark: Mark & { readonly byLegend?: boolean }, { decided, onLeave, hints }: LeaveFacts) {
  const settled = (standing: Mark["standing"], approved: boolean, ...assumed: Assumption[]) => ({
    standing,
    approved,
    assumed: mark.byLegend ? [...assumed, "signByLegend" as const] : assumed,
  })
  const standing = mark.standing === "absent" && onLeave ? "leave" : mark.standing
  if (standing === "present") return settled(standing, false)
  const stated = decided ?? (onLeave ? undefined : mark.approved)
  if (stated !== undefined) return settled(standing, stated)
  if (standing === "leave" && hints.includes(false) && !hints.includes(true)) return settled(standing, false)
  if (standing === "leave" || onLeave) return settled(standing, true, "leaveApproved")
  if (hints.includes(true)) return settled(standing === "absent" ? "leave" : standing, true, "leaveFromRemark")
  return hints.includes(false) ? settled(standing, false) : settled(standing, false, "noLeaveStated")
}

/** A filled cell of a column that is not read for itself. */
export type Aside = { readonly heading: string; readonly text: string }

/** What such a cell says of leave: by its words, or by being filled under a heading such as 批准人 or 请假次数. */
export const leaveHintOf = ({ heading, text }: Aside): boolean | undefined =>
  leaveIn(text) ?? (/^[^缺未]*[假批][^缺未]*$/.test(heading) && /^[^未没无否不0×]/.test(text) ? true : undefined)

/** A record with what else its row says in the person's favour: they only observe this body, or came to a part of the meeting. */
export function withAsides(record: FileRecord, asides: readonly Aside[]): FileRecord {
  if (asides.some(({ text }) => /^(?:列席|特邀)(?:人员|代表)?$/.test(text)))
    return {
      ...record,
      category: "other",
      assumed: [...record.assumed.filter((code) => !code.startsWith("kind")), "observer"],
    }
  if (record.standing !== "absent" || !cameInPart(record.reason)) return record
  return {
    ...record,
    standing: "present",
    assumed: [...record.assumed.filter((code) => code !== "noLeaveStated"), "cameInPart"],
  }
}
