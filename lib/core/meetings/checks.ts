import { eventTraits } from "@/lib/core/events/rules/assembly"
import {
  type DetailChecks,
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
} from "@/lib/core/findings/rules/details"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { itemsOf } from "@/lib/kernel/listed"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import { isOpenSession } from "./rules/open-session"
import { numberedMeetings } from "./rules/ordinal"
import { peopleOfItem, resolveNumbers } from "./rules/resolve"
import { roomIdsOf } from "./rules/rooms"
import { indexRoster } from "./rules/roster-index"
import { lacksSpeaker } from "./rules/session-people"
import { scheduledOf } from "./rules/upcoming"
import type { MeetingPlan } from "./schema"
import { beginsTogether, kindRules } from "./schema/kinds"

export type PlanPart = {
  readonly plan: {
    readonly meetings: readonly MeetingPlan[]
    readonly participants: readonly Participant[]
    readonly rooms: readonly RoomDto[]
  }
}

/** What an agenda item needs, by its words, and what in a room's equipment provides it. */
const NEEDS = [
  { item: /国歌|奏乐|宣誓/, has: /音响|扩音|扩声/ },
  { item: /观看|专题片|演示/, has: /投影|屏|电视/ },
  { item: /连线|分会场/, has: /视频/ },
  { item: /表决器|电子表决/, has: /表决/ },
] as const
/** More people than this do not hear a speaker without a microphone. */
const UNAIDED = 60

/** A first floor among a room's floors, as in "1-3" and "一至三层", but not in "11" or "1号楼". */
const GROUND_FLOOR = /(?<![\d十])[1一](?![\d十号栋幢座区])/
const isUpstairs = (floor: string): boolean => /[2-9二三四五六七八九十]|1\d/.test(floor) && !GROUND_FLOOR.test(floor)
/** Words such as 全体人员 stand for so many categories or more, and not each of them need have people. */
const COLLECTIVE = 3
/** In days. */
const HALF_YEAR = 183

const eachMeeting =
  (find: (meeting: MeetingPlan & { from: number; to: number }, part: PlanPart & EventPart) => DetailHit[] | false) =>
  (part: PlanPart & EventPart) =>
    scheduledOf(part.plan.meetings).flatMap((meeting) =>
      (find(meeting, part) || []).map((hit) => ({ ...hit, meeting })),
    )

/** The equipment of a meeting's room as one text; "" when nobody has listed it, so that nothing can be said. */
const equipmentAt = (meeting: MeetingPlan, { plan }: PlanPart): string =>
  roomIdsOf(meeting)
    .flatMap((roomId) => plan.rooms.find(({ id }) => id === roomId)?.equipment ?? [])
    .join()
const peopleAt = ({ scopes }: MeetingPlan, { plan }: PlanPart) => resolveNumbers(scopes, indexRoster(plan.participants))

const ofAgenda: DetailChecks<PlanPart & EventPart> = {
  agenda_too_long: {
    severity: "blocksGate",
    area: "script",
    mendedAt: "meetings",
    find: eachMeeting(({ agenda, from, to }) => {
      const minutes = agenda.reduce((sum, item) => sum + (item.minutes ?? 0), 0)
      return minutes > to - from && [{ values: { minutes, length: to - from } }]
    }),
  },
  speech_too_long: {
    severity: "warning",
    area: "script",
    mendedAt: "meetings",
    find: eachMeeting(({ agenda }, { event }) => {
      const most = event.settings.limits.speechMinutes
      const long = agenda.filter(
        ({ title, speaker, minutes }) =>
          title.includes("发言") && speaker !== "" && (minutes ?? 0) > most * itemsOf(speaker).length,
      )
      return (
        most > 0 &&
        hitForAll(
          long.map(({ speaker }) => speaker),
          { values: { most } },
          long.map(({ minutes }) => String(minutes)),
        )
      )
    }),
  },
  item_without_speaker: {
    severity: "warning",
    area: "script",
    mendedAt: "meetings",
    find: eachMeeting(({ agenda }, { plan }) =>
      hitForAll(
        agenda
          .filter(({ title, speaker }) => /^(听取|宣读)|讲话|致辞/.test(title) && speaker === "")
          .filter(({ title }) => !plan.participants.some(({ name }) => title.includes(name)))
          .map(({ title }) => title),
      ),
    ),
  },
  speaker_lost: {
    severity: "warning",
    area: "people",
    mendedAt: "meetings",
    find: eachMeeting((meeting) => lacksSpeaker(meeting) && [{}]),
  },
  without_chair: {
    severity: "blocksGate",
    area: "people",
    mendedAt: "meetings",
    find: eachMeeting(
      ({ kind, chairText, scopes }) =>
        kindRules(kind).quorum !== "none" && chairText === "" && scopes.every(({ role }) => role !== "CHAIR") && [{}],
    ),
  },
  scope_without_people: {
    severity: "warning",
    area: "people",
    mendedAt: "meetings",
    find: eachMeeting(({ scopes }, { plan }) => {
      const roster = indexRoster(plan.participants)
      const collective = scopes.filter(({ kind }) => kind === "CATEGORY").length >= COLLECTIVE
      return (
        plan.participants.length > 0 &&
        scopes
          .filter(({ kind }) => kind !== "PERSON" && kind !== "OPTION" && !(collective && kind === "CATEGORY"))
          .filter((item) => peopleOfItem(item, scopes, roster).length === 0)
          .map(({ role, kind, ref }) => ({ values: { role, what: kind === "CATEGORY" ? ref : kind, ref } }))
      )
    }),
  },
}

const ofTimeAndRoom: DetailChecks<PlanPart & EventPart> = {
  outside_the_event: {
    severity: "warning",
    area: "venue",
    mendedAt: "meetings",
    find: eachMeeting(({ from, closed }, { event: { zone, startsOn, endsOn } }) => {
      const day = dayOf(fromMinutes(from), zone)
      const isInOtherYear = day < dayAfter(startsOn, -HALF_YEAR) || day > dayAfter(endsOn, HALF_YEAR)
      // Messages give days without a year. A year too early also makes the meeting look as if it were over.
      if (isInOtherYear && !closed) return [{ values: { day }, severity: "blocksPublishing", outlastsClose: true }]
      return (day < startsOn || day > endsOn) && [{ values: { day } }]
    }),
  },
  in_the_night: {
    severity: "warning",
    area: "venue",
    mendedAt: "meetings",
    find: eachMeeting(
      ({ from }, { event }) =>
        minuteOfDay(fromMinutes(from), event.zone) < 6 * 60 && [{ values: { time: { time: from } } }],
    ),
  },
  agenda_needs_equipment: {
    severity: "blocksGate",
    area: "equipment",
    mendedAt: "meetings",
    find: eachMeeting((meeting, part) => {
      const there = equipmentAt(meeting, part)
      return (
        there !== "" &&
        hitForAll(
          meeting.agenda
            .map(({ title }) => title)
            .filter((title) => NEEDS.some(({ item, has }) => item.test(title) && !has.test(there))),
          { also: there },
        )
      )
    }),
  },
  without_microphone: {
    severity: "warning",
    area: "equipment",
    mendedAt: "meetings",
    find: eachMeeting((meeting, part) => {
      const there = equipmentAt(meeting, part)
      const count =
        there !== "" && beginsTogether(meeting.kind) && !/话筒|麦克|音响|扩音|扩声|mic/i.test(there)
          ? peopleAt(meeting, part).length
          : 0
      return count > UNAIDED && [{ values: { count }, also: there }]
    }),
  },
  not_step_free: {
    severity: "warning",
    area: "venue",
    mendedAt: "meetings",
    find: (part) =>
      [...groupedBy(scheduledOf(part.plan.meetings), ({ roomId }) => roomId)].flatMap(([roomId, meetings]) => {
        const room = part.plan.rooms.find(({ id }) => id === roomId)
        if (!room || !isUpstairs(room.floor.normalize("NFKC")) || /电梯|无障碍/.test(room.equipment.join())) return []
        // Once for each room, and without names: not everybody who reads findings may know who has such a need.
        const { size } = new Set(
          meetings.flatMap((meeting) => [
            ...peopleAt(meeting, part).filter((number) => part.plan.participants[number]?.wheelchair),
          ]),
        )
        return size > 0 ? { values: { count: size, room: room.name } } : []
      }),
  },
}

const ofEvent: DetailChecks<PlanPart & EventPart> = {
  ordinal_out_of_turn: {
    severity: "blocksGate",
    area: "script",
    mendedAt: "meetings",
    find({ plan }) {
      const own = scheduledOf(plan.meetings).filter(({ kind }) => kindRules(kind).order === "line")
      const numbered = own.flatMap((meeting) =>
        numberedMeetings(meeting.title)
          .slice(0, 1)
          .map((found) => ({ ...found, meeting })),
      )
      return [...groupedBy(numbered, ({ series }) => series).values()].flatMap((series) =>
        series.flatMap(({ meeting, number }, at) =>
          number === at + 1 ? [] : { meeting, values: { number, turn: at + 1 } },
        ),
      )
    },
  },
  in_no_meeting: {
    severity: "warning",
    area: "people",
    mendedAt: "meetings",
    find(part) {
      const { participants, meetings } = part.plan
      if (meetings.some((meeting) => !meeting.cancelled && isOpenSession(meeting, eventTraits(part.event)))) return []
      const somewhere = new Uint8Array(participants.length)
      for (const meeting of meetings)
        if (!meeting.cancelled) for (const number of peopleAt(meeting, part)) somewhere[number] = 1
      const left = participants.filter(
        ({ category, standsForId }, number) => !somewhere[number] && category !== "STAFF" && !standsForId,
      )
      return meetings.length > 0 ? hitForAll(stillListed(left).map(({ name }) => name)) : []
    },
  },
  without_contact: {
    severity: "warning",
    area: "notice",
    mendedAt: "settings",
    find: ({ event, plan }) => (plan.meetings.length > 0 && event.settings.contactPhone === "" ? [{}] : []),
  },
  too_many_days: {
    severity: "warning",
    area: "logistics",
    mendedAt: "settings",
    find({ event: { startsOn, endsOn, settings } }) {
      const most = settings.limits.mostDays
      return most > 0 && dayAfter(startsOn, most) <= endsOn ? [{ values: { most }, also: startsOn + endsOn }] : []
    },
  },
}

export const meetingChecks = detailChecks<PlanPart & EventPart>("meetings", ["plan", "event"], {
  ...ofAgenda,
  ...ofTimeAndRoom,
  ...ofEvent,
})
