import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { clauses } from "@/lib/kernel/listed"
import { wordsFor } from "@/lib/platform/messages"
import type { BusPart } from "../facts"
import { mayReadLogistics } from "../policy"
import { boardingOf } from "../rules/boarding"
import { ridesOf } from "../rules/shuttles"
import { marksOn } from "./boarding"

/** The buses of a meeting that has some, and how many have boarded on the way to it. */
export async function meetingLines(
  { actor, event, meeting, locale }: MeetingInput,
  { buses }: BusPart,
): Promise<MeetingLine[]> {
  const shuttle = buses.shuttles.find((other) => other.meeting.id === meeting.id)
  if (!shuttle) return []
  const t = wordsFor(locale, "buses")
  const rides = ridesOf([shuttle]).filter(({ leg }) => leg === "out")
  const marksOf = await marksOn(rides)
  const aboard = rides.reduce((sum, ride) => sum + boardingOf(ride.riders, marksOf(ride)).aboard.length, 0)
  const riders = shuttle.runs.reduce((sum, run) => sum + run.riders.length, 0)
  const count = shuttle.withoutBus.length
  const parts = [
    t("onPage.riding", { buses: shuttle.runs.length, riders }),
    count > 0 ? t("peopleWithoutBus", { count }) : "",
    aboard > 0 ? t("onPage.aboard", { count: aboard }) : "",
  ]
  return [
    {
      stage: "before",
      order: 70,
      area: "logistics",
      label: t("title"),
      text: clauses(parts, locale),
      state: count > 0 ? "attention" : "done",
      says: ["without_bus"],
      action: mayReadLogistics(actor)
        ? { label: t("onPage.open"), href: `/events/${event.id}/buses?meeting=${meeting.id}#riders` }
        : null,
    },
  ]
}
