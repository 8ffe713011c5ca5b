import { eventDays } from "@/lib/core/events/rules/event-days"
import {
  acronymOf,
  isUuid,
  lengthText,
  type Outgoing,
  outgoingDays,
  personNumbers,
  programmeLanguage,
  stampWithOffset,
  subtitleOf,
} from "./outgoing"

/** Writes the plan as a frab schedule (c3voc JSON schema), with the same content as the XML. */
export function writeFrabJson(plan: Outgoing): string {
  const numbers = personNumbers(plan)
  const acronym = acronymOf(plan)
  const days = outgoingDays(plan, (others) => eventDays(plan, others))
  const schedule = {
    version: plan.version,
    conference: {
      acronym,
      title: plan.title,
      start: plan.startsOn,
      end: plan.endsOn,
      daysCount: days.length,
      timeslot_duration: "00:05",
      time_zone_name: plan.zone,
      days: days.map(({ iso, from, to, rooms }, index) => ({
        index: index + 1,
        date: iso,
        day_start: stampWithOffset(from, plan.zone),
        day_end: stampWithOffset(to, plan.zone),
        rooms: Object.fromEntries(
          [...rooms].map(([room, rows]) => [
            room,
            rows.map(({ number, meeting }) => {
              const date = stampWithOffset(meeting.from, plan.zone)
              return {
                id: number,
                guid: meeting.id,
                url: `urn:uuid:${meeting.id}`,
                slug: `${acronym}-${number}`,
                date,
                start: date.slice(11, 16),
                duration: lengthText(meeting.to - meeting.from),
                room,
                title: meeting.title,
                subtitle: subtitleOf(meeting),
                type: meeting.kind,
                track: meeting.track || null,
                language: programmeLanguage(),
                abstract: meeting.note,
                description: meeting.description,
                links: [],
                persons: meeting.speakers.map(({ id, name }) => ({
                  id: numbers.get(id) ?? 0,
                  ...(isUuid(id) ? { guid: id } : {}),
                  public_name: name,
                })),
              }
            }),
          ]),
        ),
      })),
    },
  }
  return `${JSON.stringify({ generator: { name: "huiwu" }, schedule }, null, 2)}\n`
}
