import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { mayReadLogistics } from "@/lib/logistics/buses/policy"
import { wordsFor } from "@/lib/platform/messages"
import type { MealPart } from "../facts"
import { orderState } from "../rules/orders"

/** A meal of the schedule, with its counts and whether the kitchen has them. */
export function meetingLines({ actor, event, meeting, locale }: MeetingInput, { meals }: MealPart): MeetingLine[] {
  const sitting = meals.sittings.find(({ meetingId }) => meetingId === meeting.id)
  if (!sitting && kindRules(meeting.kind).meal !== "isMeal") return []
  const t = wordsFor(locale, "meals")
  const state = sitting && orderState(sitting)
  const href = `/events/${event.id}/meals${sitting ? `?sitting=${sitting.id}#sitting` : ""}`
  return [
    {
      stage: "before",
      order: 75,
      area: "logistics",
      label: t("title"),
      text: sitting && state ? `${t("counts", sitting.planned)} · ${t(`states.${state}`)}` : t("onPage.none"),
      state: state === "ordered" ? "done" : state === "changed" ? "attention" : state ? "open" : "none",
      action: mayReadLogistics(actor) ? { label: t("onPage.open"), href } : null,
    },
  ]
}
