import type { z } from "zod"
import { assemblyOf, isOfCongress } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { EventPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { describeCalls } from "@/lib/core/meetings/rules/call-text"
import { findEventStart } from "@/lib/core/meetings/rules/event-start"
import { isOnlineOnly } from "@/lib/core/meetings/rules/remote"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import type { AttendeeText } from "@/lib/core/notices/rules/attendee-text"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { roomInVenue } from "@/lib/core/venues/rules/room-title"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { fromMinutes } from "@/lib/kernel/interval"
import { clauses, enumerated, phrases } from "@/lib/kernel/listed"
import { officialDate, officialTime } from "@/lib/kernel/official/dates"
import { placeIn } from "@/lib/kernel/official/place"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { timeOf } from "@/lib/kernel/zoned"
import type { LetterContent, LetterKind } from "../schema"
import { type letterContent, PLANNED_PARTS } from "../schema"
import { noticePeriod } from "./notice-period"
import { plannedDeadline, usualAnnexes } from "./reply"
import { attendeeLines, bodyInTitle, filesLine, onlineLine, requirementLines, typedLines } from "./small-meeting"
// Official papers are written in Chinese, whatever the user's language.

/** `attendees`: the paragraph of a small meeting (`loadAttendeeText`). The checks of an event do without it. */
export type LetterContext = PlanPart & EventPart & { readonly attendees?: Pick<AttendeeText, "text" | "isOwn"> | null }

export function placeOfMeeting({ plan }: PlanPart, meeting: MeetingPlan): string {
  const room = joinedRoom(meeting, plan.rooms)
  return room ? roomInVenue(room.venueName, room.name) : isOnlineOnly(meeting) ? "线上会议" : ""
}

/** The meetings that a letter is about: its own, or all. */
export const meetingsOfLetter = ({ plan }: PlanPart, meetingId: string | null) =>
  scheduledOf(plan.meetings).filter(({ id }) => meetingId === null || id === meetingId)

const sentence = (text: string): string => text && `${text}。`
export const numbered = (lines: readonly string[]): string =>
  lines
    .map((text, at) => (lines.length > 1 ? `${at + 1}．${text}` : text) + (at === lines.length - 1 ? "。" : "；"))
    .join("\n")
const MEMBERS = { congress: "代表", committee: "组成人员", meeting: "参加人员", ordinary: "参加人员" }
const ANY_OBSERVERS = "列席：有关单位负责同志"
const rolesIn = ({ event }: LetterContext) => ({
  DEPUTY: `出席：全体${MEMBERS[assemblyOf(event)]}`,
  OBSERVER: ANY_OBSERVERS,
  INVITED: "特邀：有关人员",
})

/** Without plenaries, a letter speaks of all its meetings. */
function mainMeetings(context: LetterContext, meetingId: string | null): ReturnType<typeof meetingsOfLetter> {
  const all = meetingsOfLetter(context, meetingId)
  return all.some(isPlenary) ? all.filter(isPlenary) : all
}

/** The true ways to say when the meetings are, the best first: by a congress's 报到 and 开幕, and by the first main meeting. */
function timeSentences(context: LetterContext, meetingId: string | null): string[] {
  const { event } = context
  const all = meetingsOfLetter(context, meetingId)
  const [first] = mainMeetings(context, meetingId)
  if (!first) return [""]
  const at = ({ from }: { readonly from: number }): string => officialTime(fromMinutes(from), event.zone)
  const lastDay = officialDate(fromMinutes(all.at(-1)?.from ?? 0), event.zone)
  const span = sentence(at(first) + (at(first).startsWith(lastDay) ? "" : `开始，${lastDay}结束`))
  const { registrations, opening } = findEventStart(all)
  if (meetingId !== null || !isOfCongress(event) || !opening?.opensEvent) return [span]
  const [registration] = registrations
  const arrival = registration
    ? `${at(registration)}报到`
    : first.from < opening.from
      ? `${at(first)}举行${first.title}`
      : ""
  const end = at(opening).startsWith(lastDay) ? "" : `${lastDay}结束`
  return [sentence(phrases([arrival, `${at(opening)}开幕`, end], "zh-CN")), span]
}

/** What the plan says for each part of a notice about a meeting, or about the event. */
export function plannedParts(context: LetterContext, meetingId: string | null): LetterContent["planned"] {
  const { event, plan } = context
  const all = meetingsOfLetter(context, meetingId)
  const main = mainMeetings(context, meetingId)
  const at = (minutes: number): string => officialTime(fromMinutes(minutes), event.zone)
  const [first] = main
  const roles = Object.entries(rolesIn(context)).flatMap(([category, words]) =>
    plan.participants.some((participant) => participant.category === category) ? words : [],
  )
  return {
    time: timeSentences(context, meetingId)[0] ?? "",
    place: sentence(enumerated([...new Set(main.map((meeting) => placeOfMeeting(context, meeting)))].filter(Boolean))),
    agenda: numbered([...new Set(main.flatMap(({ agenda }) => agenda.map(({ title }) => title)))]),
    people: meetingId ? sentence(first?.scopeText ?? "") : numbered(roles),
    registration: numbered(
      all
        .filter(({ kind }) => kind === "REGISTRATION")
        .map(
          (meeting) =>
            `请于${at(meeting.from)}至${timeOf(fromMinutes(meeting.to), event.zone)}到${placeOfMeeting(context, meeting)}报到`,
        ),
    ),
  }
}

/** The paragraph of attendees, followed by those who come for some items only, each with their time, and by who reports. */
function attendeeText({ attendees, plan, event }: LetterContext): string | undefined {
  const [meeting] = plan.meetings
  const called = plan.participants.map(({ id, name, forUnit }) => ({ id, name: forUnit || name }))
  const calls = meeting ? new Set(describeCalls(meeting, called, event.zone, "zh-CN").map(({ text }) => text)) : []
  const reports = (meeting?.agenda ?? []).flatMap(({ speaker, reporterIds }, at) =>
    reporterIds?.length ? `第${at + 1}项议题由${speaker}汇报` : [],
  )
  return attendees
    ? [attendees.text, sentence(clauses([...calls], "zh-CN")), sentence(clauses(reports, "zh-CN"))]
        .filter(Boolean)
        .join("\n")
    : undefined
}

/** Changes when the organiser rewrites their paragraph of attendees. A composed one has none: a guest more or less outdates no letter. */
const paragraphMark = (context: LetterContext): string =>
  context.attendees?.isOwn ? fingerprint(attendeeText(context) ?? "") : ""

/** The requirements that the plan gives a letter: those of a small meeting, and the usual ones. */
const plannedRequirements = ({ event, plan }: LetterContext): string[] =>
  requirementLines(isSmallMeeting(event) ? (plan.meetings[0]?.note ?? "") : "", event.settings.arriveEarlyMinutes)

/** The present requirements, followed by the lines that the letter has besides those it quoted. */
function refilledRequirements(
  { requirements, quotedRequirements = [] }: LetterContent,
  now: readonly string[],
): string {
  const own = typedLines(requirements).filter((line) => !quotedRequirements.includes(line))
  return numbered([...new Set([...now, ...own])])
}

type StalePart = (typeof PLANNED_PARTS)[number] | "requirements"

/** The parts about which the plan now says something else. */
export function staleParts(letter: LetterContent, context: LetterContext): StalePart[] {
  const { planned, meetingId, quoted, quotedRequirements } = letter
  const now = plannedParts(context, meetingId)
  const isRewritten = quoted !== undefined && Boolean(context.attendees) && quoted !== paragraphMark(context)
  // Marking the opening does not outdate a letter that was written without it.
  const isTrue = (part: (typeof PLANNED_PARTS)[number]): boolean =>
    part === "time" ? timeSentences(context, meetingId).includes(planned.time) : planned[part] === now[part]
  const parts = PLANNED_PARTS.filter((part) => !isTrue(part) || (part === "people" && isRewritten))
  return quotedRequirements && !isSame(quotedRequirements, plannedRequirements(context))
    ? [...parts, "requirements"]
    : parts
}

/** What replaces the stale parts of a letter. */
export function refilledParts(letter: LetterContent, context: LetterContext): Partial<LetterContent> {
  const planned = plannedParts(context, letter.meetingId)
  const lines = plannedRequirements(context)
  const fresh = {
    ...planned,
    people: attendeeText(context) ?? planned.people,
    requirements: refilledRequirements(letter, lines),
  }
  const quoted = letter.quoted === undefined ? undefined : paragraphMark(context)
  const stale = staleParts(letter, context)
  return {
    planned: {
      ...letter.planned,
      ...pick(
        planned,
        PLANNED_PARTS.filter((part) => stale.includes(part)),
      ),
    },
    quoted,
    answerBy: (stale.includes("requirements") && letter.answerBy && plannedDeadline(context)) || letter.answerBy,
    quotedRequirements: letter.quotedRequirements && lines,
    ...pick(fresh, stale),
  }
}

/** Changes when a meeting of the annex with the schedule gets another time, title or room. */
export const scheduleMark = (context: LetterContext, meetingId: string | null): string =>
  fingerprint(
    meetingsOfLetter(context, meetingId)
      .map((meeting) => [meeting.from, meeting.to, meeting.title, placeOfMeeting(context, meeting)].join())
      .sort()
      .join(),
  )

/** Title and first paragraph; ～ is the name of the meeting. */
const OPENINGS: Readonly<Record<LetterKind, readonly [string, string]>> = {
  meeting: ["关于召开～的通知", "经研究，决定召开～。现将有关事项通知如下："],
  supplement: ["关于～的补充通知", "现就～有关事项补充通知如下："],
  change: ["关于变更～有关安排的通知", "～有关安排作如下变更，其他事项不变。"],
  postponed: ["关于延期召开～的通知", "经研究，～延期召开。现将有关事项通知如下："],
  cancelled: ["关于取消～的通知", "经研究，决定取消～。现将有关事项通知如下："],
  invitation: ["关于邀请出席～的函", "～即将召开，诚邀您出席。有关事项如下："],
  observers: ["关于列席～的通知", "请你单位负责同志列席～。现将有关事项通知如下："],
  forum: ["关于召开～的通知", "为听取意见和建议，决定召开～，请做好发言准备。有关事项如下："],
  inspection: ["关于开展～的通知", "经研究，决定组织代表开展～。现将有关事项通知如下："],
}

/** Whether it has to say old, new and why. */
export const tellsOfChange = (kind: LetterContent["kind"]): boolean =>
  kind === "change" || kind === "postponed" || kind === "cancelled"
export const callsMeeting = (kind: LetterContent["kind"]): boolean => !tellsOfChange(kind) && kind !== "supplement"

/** From the county up, it is the standing committee that convenes a session (地方组织法), and not its office. */
function convening({ event }: LetterContext): string {
  const place = placeIn(event.title)
  return place && isOfCongress(event) && /人民代表大会第|人大.{1,3}次会议/.test(event.title)
    ? `${place}人大常委会决定召开`
    : ""
}

/** A new letter as far as the plan can write it. `body`: the name of the body whose meeting it is. `files`: the names of its attachments. */
export function draftedLetter(
  kind: LetterKind,
  meetingId: string | null,
  context: LetterContext,
  body = "",
  files: readonly string[] = [],
): z.input<typeof letterContent> {
  const { title: whole, settings } = context.event
  const name = context.plan.meetings.find(({ id }) => id === meetingId)?.title ?? whole
  const [title = "", basis] = OPENINGS[kind].map((text) => text.replace("～", () => name))
  const planned = plannedParts(context, meetingId)
  const small = isSmallMeeting(context.event) ? context.plan.meetings[0] : undefined
  const attendees = attendeeLines(context.plan.participants, body || bodyInTitle(whole))
  const observers = attendees.find((line) => line.startsWith("列席")) ?? ANY_OBSERVERS
  const requirements = [
    ...plannedRequirements(context),
    small ? onlineLine(small, stillListed(context.plan.participants)) : "",
    filesLine(files),
  ].filter(Boolean)
  return {
    kind,
    meetingId,
    planned,
    basis: meetingId ? basis : basis?.replace("经研究，决定召开", (usual) => convening(context) || usual),
    ...(callsMeeting(kind) && {
      ...planned,
      // Not among the planned parts: a guest more or less does not outdate a letter.
      people:
        attendeeText(context) ?? (small ? numbered(attendees) : planned.people.replace(ANY_OBSERVERS, () => observers)),
      quoted: small && paragraphMark(context),
      quotedRequirements: small && plannedRequirements(context),
      requirements: numbered(requirements),
      ...noticePeriod(kind, meetingId, context),
      answerBy: plannedDeadline(context),
      annexes: usualAnnexes(context, meetingId),
    }),
    // A new time that is published replaces this.
    changes: kind === "postponed" && planned.time ? `原定于${planned.time.slice(0, -1)}，新的时间另行通知。` : "",
    title: title.slice(0, 120),
    format: "letter",
    addressees:
      kind === "invitation"
        ? "各位特邀人员"
        : kind === "observers"
          ? "各列席单位"
          : `各位${MEMBERS[assemblyOf(context.event)]}，各有关单位`,
    categories: kind === "invitation" ? ["INVITED"] : kind === "observers" ? ["OBSERVER"] : [],
    contact: phrases(
      [
        settings.contactName && `联系人：${settings.contactName}`,
        settings.contactPhone && `联系电话：${settings.contactPhone}`,
      ],
      "zh-CN",
    ),
  }
}

/** Whom a letter goes to, as participation ids. */
export function letterRecipients({ categories, touched, meetingId }: LetterContent, { plan }: PlanPart): string[] {
  const meeting = plan.meetings.find(({ id }) => id === meetingId)
  const concerned =
    touched.length > 0 ? new Set(touched) : meetingId && resolveScope(meeting?.scopes ?? [], plan.participants)
  return stillListed(plan.participants)
    .filter(
      ({ id, category }) =>
        (!concerned || concerned.has(id)) && (categories.length === 0 || categories.includes(category)),
    )
    .map(({ id }) => id)
}

export const listsPeople = ({ annexes }: LetterContent): boolean =>
  annexes.includes("list") || annexes.includes("seats")

/** Whether a letter's author may record who has signed it on paper. An event that is reviewed needs the signer's own account. */
export const takesPaperSignature = ({ event }: LetterContext): boolean =>
  isSmallMeeting(event) || !event.settings.secondCheck
