import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { kindRules } from "@/lib/core/meetings/schema/kinds"

/** Terms that contain 选举 but do not mean voting: rules, staff, results and committees of an election. */
const ABOUT_ELECTIONS = /选举(?:办法|工作|结果|事项|程序|须知|委员会|法)|选举产生的/g
const NOMINATION = /(?:提名|酝酿|推荐|协商)[^，。；]*候选人|候选人[^，。；]*(?:提名|酝酿|推荐|协商)/

export const wordsOf = (meeting: MeetingPlan): string[] => [meeting.title, ...meeting.agenda.map((item) => item.title)]

/** 提名、酝酿候选人: detected in the title or an agenda item. */
export const isNomination = (meeting: MeetingPlan): boolean => wordsOf(meeting).some((words) => NOMINATION.test(words))

/**
 * True when the meeting elects somebody, according to its title or an agenda item. Adopting the 选举办法, hearing the
 * 选举结果 and considering candidates do not count.
 */
export const isElection = (meeting: MeetingPlan): boolean =>
  wordsOf(meeting).some((words) => !NOMINATION.test(words) && words.replace(ABOUT_ELECTIONS, "").includes("选举"))

export const isPreparatory = (meeting: MeetingPlan): boolean => kindRules(meeting.kind).order === "opens"

/**
 * True for meetings that need the preparatory meeting first, because it elects the presidium and adopts the agenda
 * (组织法 art. 17).
 */
export const followsPreparatory = (meeting: MeetingPlan): boolean => kindRules(meeting.kind).order === "line"
