import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { Paper } from "../paper"

export const needsSignUp = ({ live }: SnapshotMeeting): boolean => (live?.optionIds.length ?? 0) > 0

/**
 * For whom a session is, in words for its readers; "" if it is for everybody. They follow from who attends, because the
 * organiser's own text may hold a form's question, names or exceptions.
 */
export function audienceWords({ plan, t }: Paper, meeting: SnapshotMeeting): string {
  if (needsSignUp(meeting)) return t("programme.signUp")
  if (meeting.open || meeting.attend.length === 0) return ""
  const present = new Set([...meeting.attend, ...meeting.chair, ...meeting.speak])
  const members = plan.people.filter(({ category }) => category === "DEPUTY")
  const isForAll = members.length > 0 && members.every(({ id }) => present.has(id))
  if (isForAll) return ""
  const whole = plan.groups.filter((group) => {
    const own = members.filter(({ groupId }) => groupId === group.id)
    return own.length > 0 && own.every(({ id }) => present.has(id))
  })
  const attending = new Set(meeting.attend)
  const isOfGroups = members.every(
    ({ id, groupId }) => !attending.has(id) || whole.some((group) => group.id === groupId),
  )
  return whole.length > 0 && isOfGroups
    ? t("programme.forGroups", { groups: whole.map(({ name }) => name).join(t("comma")) })
    : t("programme.byInvitation")
}
