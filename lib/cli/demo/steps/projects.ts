import { savePollInput } from "@/lib/deputies/polls/schema/inputs"
import { announcePoll, issuePollBallots, typePollSheet } from "@/lib/deputies/polls/store/count"
import { approvePoll, savePoll } from "@/lib/deputies/polls/store/poll"
import { minutesAfter } from "../days"
import { must } from "../must"
import type { DemoOffice } from "../office"
import type { Sitting } from "./sitting"

/** Each project with how many voters do not choose it. */
const PROJECTS: readonly (readonly [line: string, without: number])[] = [
  ["老旧小区改造 | 县住房和城乡建设局 | 改造城区老旧小区6个，惠及居民1200户", 9],
  ["农村供水提升 | 县水务局 | 新建和改造供水工程8处", 14],
  ["乡镇敬老院提质 | 县民政局 | 改造敬老院3所，新增护理床位120张", 27],
  ["城北幼儿园建设 | 县教育局 | 新增公办学位360个", 58],
  ["城区口袋公园 | 县城市管理局 | 新建口袋公园4处", 161],
  ["公交候车亭更新 | 县交通运输局 | 更新候车亭40座", 203],
]

/** Chooses four of six projects. Two people type the count. */
export async function chooseProjects(
  { organiser, checker }: DemoOffice,
  { meeting, startsAt, voters }: Sitting,
): Promise<void> {
  const at = (minutes: number): Date => minutesAfter(startsAt, minutes)
  const lines = PROJECTS.map(([line]) => line).join("\n")
  const draft = {
    ...meeting,
    electionId: null,
    kind: "projects",
    title: "民生实事项目票决",
    colour: "yellow",
    lines,
    places: 4,
  }
  const poll = { ...meeting, ...must("poll", await savePoll(organiser, savePollInput.parse(draft), startsAt)) }
  must("list", await approvePoll(organiser, poll, at(92)))
  must("ballots", await issuePollBallots(organiser, { ...poll, issued: voters, headCountId: "" }, at(95)))
  const candidates = PROJECTS.map(([, without]) => ({ for: voters - without, against: 2, abstain: without - 2 }))
  const sheet = { ...poll, boxId: "1", returned: voters, posts: [{ valid: voters, void: 0, candidates, others: [] }] }
  for (const typist of [organiser, checker]) must("count", await typePollSheet(typist, sheet, at(120)))
  must("result", await announcePoll(organiser, poll, at(130)))
}
