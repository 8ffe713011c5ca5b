import type { EventPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { calledAs, chairCalledAs, isOfficeOnly, onlyHolderOf, onlyOneCalled } from "@/lib/core/meetings/rules/calling"
import { indexRoster, listedAs } from "@/lib/core/meetings/rules/roster-index"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import type { Participant } from "@/lib/core/people/schema"
import type { SaidPart } from "@/lib/core/presence/checks"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { presenceOfPlain } from "@/lib/core/presence/rules/plain"
import type { SpokenPoll } from "@/lib/day/votes/rules/poll-spoken"
import { BLANK } from "@/lib/day/votes/rules/sentences"
import type { SpokenVoting } from "@/lib/day/votes/schema/spoken"
import { chineseNumber } from "@/lib/kernel/chinese-number"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated, itemsOf } from "@/lib/kernel/listed"
import { pick } from "@/lib/kernel/pick"
import type { Zone } from "@/lib/kernel/zoned"
import { minuteOfDay, shortDay } from "@/lib/kernel/zoned"
import { MOVES } from "../data/customs"
import { CHAIRS_MIC, NEXT_ITEM, NEXT_WITH_SPEAKER } from "../data/steps"
import type { AwardLine, RunContent, RunStep, ShownStep } from "../schema"
import type { RunPaper } from "../schema/choices"
import { SCRIPT_FIELD, STAGE_NOTES } from "../schema/choices"
import { VOTING_FIELDS } from "./voting-fields"

/** What a sheet refers to. `counted`: the figures of the head count, once there is one. The checks read neither that nor `voting` and `polls`. */
export type SheetContext = PlanPart &
  SaidPart &
  EventPart & {
    readonly meeting: MeetingPlan
    readonly rostrum: readonly { readonly id: string; readonly name: string }[]
    readonly counted?: { readonly sentence: string; readonly due: number; readonly came: number }
    readonly voting?: SpokenVoting
    readonly polls?: readonly SpokenPoll[]
  }

/** What names the items of an agenda: their titles, a repeated one with its number. */
export const agendaKeys = ({ agenda }: MeetingPlan): string[] =>
  agenda.map(({ title }, at) => {
    const before = agenda.slice(0, at).filter((item) => item.title === title).length
    return before === 0 ? title : `${title} ${before + 1}`
  })

/** Who chairs: whoever the sheet names, else the first by rank of the meeting's chairs who comes. */
export function chairOfSheet({ chairId }: RunContent, { plan, meeting }: SheetContext): Participant | undefined {
  const ids = chairId
    ? [chairId]
    : comingTo(meeting, indexRoster(plan.participants), presenceOfPlain(plan.said ?? []), ["CHAIR"])
  return ids.flatMap((id) => listedAs(plan.participants, id) ?? []).sort((a, b) => (a.rank ?? 1e6) - (b.rank ?? 1e6))[0]
}

/** Those who go up together: a round ends with its award, or when a presenter would have to hand over twice. */
export function awardRounds(awards: readonly AwardLine[]): AwardLine[][] {
  const rounds: AwardLine[][] = []
  for (const line of awards) {
    const round = rounds.at(-1)
    if (
      round?.every(({ award, presenter }) => award === line.award && (presenter === "" || presenter !== line.presenter))
    )
      round.push(line)
    else rounds.push([line])
  }
  return rounds
}

type Scene = SheetContext & {
  readonly sheet: RunContent
  readonly at: number
  readonly speakers: string
  /** Those whom the agenda names, also in a step that somebody else does. */
  readonly speakersOfItem: string
  readonly leader?: string
}

/** Without a remark in brackets, which is not read out. */
const spokenTitle = ({ title }: MeetingPlan): string => title.replace(/[（(][^（()）]{1,20}[)）]$/u, "")
export const roomOfMeeting = ({ plan }: PlanPart, { roomId }: MeetingPlan) => plan.rooms.find(({ id }) => id === roomId)

function spokenTime(at: number, zone: Zone): string {
  const minute = minuteOfDay(fromMinutes(at), zone)
  const hour = Math.floor(minute / 60)
  const part = hour < 12 ? "上午" : hour === 12 ? "中午" : hour < 18 ? "下午" : "晚上"
  return `${part}${hour > 12 ? hour - 12 : hour}时${minute % 60 === 0 ? "" : `${minute % 60}分`}`
}

/** The value of each field; undefined where the plan has none. */
const FIELDS: Readonly<Record<string, (scene: Scene) => string | undefined>> = {
  大会: ({ event }) => event.title,
  会议: ({ meeting }) => spokenTitle(meeting),
  日期: ({ meeting: { from }, event }) =>
    from === null ? undefined : shortDay(fromMinutes(from), event.zone, "zh-CN"),
  时间: ({ meeting: { from }, event }) => (from === null ? undefined : spokenTime(from, event.zone)),
  地点: (scene) => roomOfMeeting(scene, scene.meeting)?.name,
  主持人(scene) {
    const chair = chairOfSheet(scene.sheet, scene)
    return chair && chairCalledAs(chair, scene)
  },
  主席台: ({ rostrum }) => enumerated(rostrum.map(({ name }) => name)) || undefined,
  议程: ({ meeting }) =>
    meeting.agenda.map(({ title }, at) => `${chineseNumber(at + 1)}、${title}`).join("\n") || undefined,
  议程数: ({ meeting: { agenda } }) =>
    agenda.length === 0 ? undefined : agenda.length === 2 ? "两" : chineseNumber(agenda.length),
  项次: ({ at }) => (at < 0 ? undefined : chineseNumber(at + 1)),
  议题: ({ meeting, at }) => meeting.agenda[at]?.title,
  表决事项({ meeting, at }) {
    const title = meeting.agenda[at]?.title
    return title?.replace(MOVES.test(title) ? MOVES : /^.{0,100}?(?=批准.)/, "")
  },
  报告人: ({ speakers }) => speakers || undefined,
  请报告人({ meeting, at, speakersOfItem }) {
    const title = meeting.agenda[at]?.title ?? ""
    const explains = /草案|议案|办法|名单|决议|决定|票决|测评|规划|方案/.test(title)
    const does = /报告|预算|决算|计划/.test(title) ? "作报告" : explains ? "作说明" : "发言"
    return speakersOfItem && `\n请${speakersOfItem}${does}。${does === "发言" ? "" : `\n（${does.slice(1)}完毕）`}`
  },
  报告({ meeting, at }) {
    const title = meeting.agenda[at]?.title
    const report = title && /^听取(?:[和并及]?(?:审议|审查|批准))*(.*(?:报告|汇报|说明)》?)$/.exec(title)?.[1]
    return title && (report || (/(?:汇报|说明)$/.exec(title)?.[0] ?? "报告"))
  },
  应到: ({ counted }) => `${counted?.due ?? BLANK}`,
  实到: ({ counted }) => `${counted?.came ?? BLANK}`,
  出席情况: ({ counted }) =>
    counted?.sentence ?? `应到${BLANK}人，实到${BLANK}人。\n（按出席情况报告单宣布是否符合法定人数）`,
  下次会议(scene) {
    const { plan, meeting, event } = scene
    const next = scheduledOf(plan.meetings).find((other) => isPlenary(other) && other.from > (meeting.from ?? Infinity))
    if (!next) return ""
    const room = roomOfMeeting(scene, next)
    return (
      room &&
      `${spokenTitle(next)}定于${shortDay(fromMinutes(next.from), event.zone, "zh-CN")}${spokenTime(next.from, event.zone)}在${room.name}举行。`
    )
  },
  颁奖名单: ({ sheet }) =>
    awardRounds(sheet.awards)
      .map(
        (round) =>
          `请获得“${round[0]?.award}”的${enumerated(round.map(({ recipient }) => recipient))}上台领奖。请${enumerated(round.flatMap(({ presenter }) => presenter || [])) || BLANK}颁奖。`,
      )
      .join("\n") || undefined,
  ...VOTING_FIELDS,
}

/** The fields as they are typed. The last gives the post and the name of somebody on the list. */
export const SCRIPT_FIELDS = [...Object.keys(FIELDS), "@姓名"].map((name) => `{${name}}`)

/** Minutes of a step for which neither sheet nor agenda give any. */
const USUAL_MINUTES = 10
/** Characters that the fields of one sheet may come to. Those beyond stay open. */
const MOST_FILLED = 100_000

/** Stands for the name of a speaker whom the agenda gives only by an office that not exactly one person holds. */
const NAME_MISSING = "报告人姓名"

/** Somebody whom an agenda gives by name or by office, and the words in which they are called. */
function speakerWritten(written: string, context: SheetContext, subject: string) {
  const named = onlyOneCalled(context, written)
  if (named) return { name: written, person: named, called: calledAs(named, context, subject) }
  if (!isOfficeOnly(written)) return { name: written, person: undefined, called: written }
  const person = onlyHolderOf(context.plan.participants, written, context.event.title)
  return { name: person?.name ?? written, person, called: written + (person?.name ?? `【${NAME_MISSING}】`) }
}

/** Whether a step is left to the speaker of its item. The debate and the vote that follow a report are the chair's. */
const isForSpeaker = ({ mic, script }: RunStep): boolean =>
  mic !== CHAIRS_MIC || script === NEXT_ITEM || script === NEXT_WITH_SPEAKER || script.includes("{报告人}")

/** The steps as they are read and run, with names, posts, ordinals and minutes as the plan has them now. */
export function shownSteps(sheet: RunContent, context: SheetContext): ShownStep[] {
  const keys = agendaKeys(context.meeting)
  const chair = chairOfSheet(sheet, context)
  const person = (id: string | null) => listedAs(context.plan.participants, id)
  let filled = 0
  return sheet.steps.map((step) => {
    const at = keys.indexOf(step.item)
    const item = context.meeting.agenda[at]
    const named = person(step.whoId)
    const subject = item?.title ?? ""
    const ofItem = itemsOf(item?.speaker ?? "")
      .filter(Boolean)
      .map((written) => speakerWritten(written, context, subject))
    const speakers = named ? [{ name: named.name, person: named, called: calledAs(named, context, subject) }] : ofItem
    const scene = {
      ...context,
      sheet,
      at,
      speakers: enumerated(speakers.map(({ called }) => called)),
      speakersOfItem: enumerated(ofItem.map(({ called }) => called)),
      leader: named || subject.includes("宣誓") ? speakers[0]?.name : undefined,
    }
    const open = new Set<string>()
    const valueFor = (name: string): string | undefined => {
      if (!name.startsWith("@")) return Object.hasOwn(FIELDS, name) ? FIELDS[name]?.(scene) : undefined
      const meant = onlyOneCalled(context, name.slice(1))
      return meant && calledAs(meant, context, subject)
    }
    const fill = (text: string) =>
      text.replace(SCRIPT_FIELD, (_, name: string) => {
        const value = filled < MOST_FILLED ? valueFor(name) : undefined
        filled += value?.length ?? name.length
        if (value === undefined) open.add(name)
        else if (value.includes(`【${NAME_MISSING}】`)) open.add(NAME_MISSING)
        return value ?? `【${name}】`
      })
    const others = sheet.steps.reduce((sum, other) => sum + (other.item === step.item ? (other.minutes ?? 0) : 0), 0)
    const isOthers = named || callsOnStaff(step) || (speakers.length > 0 && isForSpeaker(step))
    const acting = isOthers ? speakers : [{ name: chair?.name ?? "", person: chair }]
    return {
      ...pick(step, ["id", ...STAGE_NOTES]),
      title: fill(step.title),
      script: fill(step.script),
      open: [...open],
      minutes: step.minutes ?? Math.max(step.leastMinutes ?? 1, item?.minutes ? item.minutes - others : USUAL_MINUTES),
      who: enumerated(acting.map(({ name }) => name)),
      whoIds: acting.flatMap((speaker) => speaker.person?.id ?? []),
      cues: step.cues.map((cue) => ({ ...cue, name: person(cue.personId)?.name ?? "" })),
    }
  })
}

/** Whether the chair asks staff to do it: then it needs a name and something in the hand. */
export const callsOnStaff = ({ script }: Pick<RunStep, "script">): boolean => script.includes("请工作人员")

export const rostrumMark = ({ rostrum }: SheetContext): string => fingerprint(rostrum.map(({ name }) => name).join())

/**
 * The hash of the part of a paper that must be current at the sign-off: its steps, time, room and people, without the figures of
 * the day.
 */
export function paperMark(paper: RunPaper, sheet: RunContent, context: SheetContext): string {
  const steps = shownSteps(sheet, { ...context, counted: undefined, voting: undefined, polls: undefined }).filter(
    ({ minutes }) => minutes > 0,
  )
  const nameOf = (id: string | null) => listedAs(context.plan.participants, id)?.name
  const head = [
    context.meeting.title,
    context.meeting.from,
    roomOfMeeting(context, context.meeting)?.name,
    chairOfSheet(sheet, context)?.name,
  ]
  const printed = {
    script: [head, steps.filter(({ script }) => script !== "").map(({ title, script }) => [title, script])],
    sheet: [
      head,
      steps.map((step) => [
        pick(step, ["title", "minutes", "who", ...STAGE_NOTES]),
        step.cues.map(({ name, text, before }) => [name, text, before]),
      ]),
      sheet.crew.map(({ post, personId, backupId, early }) => [post, nameOf(personId), nameOf(backupId), early]),
    ],
    awards: sheet.awards,
  }
  return fingerprint(JSON.stringify(printed[paper]))
}
