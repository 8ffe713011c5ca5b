import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayEditArea } from "@/lib/core/events/policy"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { SEATED_ROLES } from "@/lib/core/meetings/rules/needs-seat"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import { groupedBy } from "@/lib/kernel/grouped"
import { wordsFor } from "@/lib/platform/messages"
import type { PresenceFacts } from "../facts"
import { exclusionAt } from "../rules/at-meeting"
import { withoutBars } from "../rules/bars"
import { comingTo, heldOf } from "../rules/meeting-lists"

/** Who comes, by category, and how many are away. */
export function meetingLines(
  { actor, event, membership, meeting, phase, locale, barredIds }: MeetingInput,
  { plan: { participants }, presence }: PlanPart & PresenceFacts,
): MeetingLine[] {
  const t = wordsFor(locale, "presence.onPage")
  const categoryWord = wordsFor(locale, "people.many")
  const coming = new Set(comingTo(meeting, participants, withoutBars(presence, [...barredIds]), SEATED_ROLES))
  const away = [...resolveScope(meeting.scopes, participants, SEATED_ROLES)].filter(
    (id) => !coming.has(id) && !barredIds.has(id) && !exclusionAt(presence, id, heldOf(meeting)),
  ).length
  const barred = [...barredIds].filter((id) => coming.has(id)).length
  const byCategory = groupedBy(
    participants.filter(({ id }) => coming.has(id) && !barredIds.has(id)),
    ({ category }) => category,
  )
  const counts = CATEGORIES.filter((category) => byCategory.has(category)).map(
    (category) => `${categoryWord(category)} ${byCategory.get(category)?.length}`,
  )
  if (barred > 0) counts.push(t("barred", { count: barred }))
  if (away > 0) counts.push(t("away", { count: away }))
  const unnamed = participants.filter((person) => isPlaceholder(person) && coming.has(person.id)).length
  if (unnamed > 0) counts.push(t("unnamed", { count: unnamed }))
  const listed = counts.join(" · ")
  const href = isSmallMeeting(event)
    ? `/meetings/${meeting.id}/${participants.some(({ forUnit }) => forUnit) ? "units" : "edit"}`
    : `/events/${event.id}/people`
  return [
    {
      stage: "before",
      order: 20,
      area: "people",
      label: t("people"),
      text: listed === "" ? t("nobody") : phase === "closed" ? t("asListed", { listed }) : listed,
      state: barred > 0 ? "attention" : coming.size > 0 && unnamed === 0 ? "done" : "open",
      action: mayEditArea(actor, membership, "people") ? { label: t("list"), href } : null,
    },
  ]
}
