import type { Say } from "next-intl"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officialDateAndClock } from "@/lib/kernel/official/dates"
import { dayAndTime, dayLabel, timeLabel, type Zone } from "@/lib/kernel/zoned"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportTable } from "@/lib/session/documents/schema/report"
import type { TaskDto } from "../schema"
import { TASK_STAGES } from "../schema/choices"
import type { PublishedTask } from "./announced"
import { dueText } from "./task"

/** A workbook keeps its deadlines in the form in which they are read in again. */
type Words = { readonly isWorkbook?: boolean; readonly t: Say<"tasks">; readonly locale: Locale; readonly zone: Zone }

const titleOf = ({ title, meetingTitle }: TaskDto): string => [title, meetingTitle].filter(Boolean).join("\n")

function signedTable(title: string, tasks: readonly TaskDto[], { t, locale, zone, isWorkbook }: Words): ReportTable {
  const columns = [
    ["number", 2.5],
    ["area", 4.5],
    ["title", 13],
    ["standard", 15],
    ["leader", 4.5],
    ["owner", 4.5],
    ["backup", 4.5],
    ["helpers", 4.5],
    ["due", 8.5],
    ["sign", 6],
  ] as const
  const rows = tasks.map((task, at) => [
    at + 1,
    t(`areas.${task.area}`),
    titleOf(task),
    task.standard,
    task.leaderName,
    task.ownerName,
    task.backupName,
    listed(
      task.helpers.map(({ name }) => name),
      locale,
    ),
    isWorkbook || task.startsAt || !task.dueAt
      ? dueText(task, zone, locale)
      : officialDateAndClock(new Date(task.dueAt), zone, locale),
    "",
  ])
  return reportTable(
    title,
    columns.map(([key, width]) => [
      t(`paper.columns.${key}`),
      width,
      ["owner", "due", "sign"].includes(key) ? "byHand" : undefined,
    ]),
    rows,
  )
}

/** 会务工作任务分解表: by stage, then by area, with a column to sign in. */
export function breakdownBlocks(tasks: readonly TaskDto[], words: Words): ReportBlock[] {
  const byArea = [...tasks].sort((a, b) => WORK_AREAS.indexOf(a.area) - WORK_AREAS.indexOf(b.area))
  return TASK_STAGES.map((stage) =>
    signedTable(
      words.t(`stages.${stage}`),
      byArea.filter((task) => task.stage === stage),
      words,
    ),
  ).filter(({ rows }) => rows.length > 0)
}

/** 分派表: each work group begins a page, which its head signs. */
export const assignmentBlocks = (tasks: readonly TaskDto[], words: Words): ReportBlock[] =>
  [...groupedBy(tasks, ({ ownerGroup, ownerName }) => ownerGroup || ownerName || words.t("noOwner"))].flatMap(
    ([group, own], at): ReportBlock[] => [
      { kind: at === 0 ? "heading" : "page", text: group },
      signedTable("", own, words),
      { kind: "signatures", labels: [words.t("paper.signHead"), words.t("paper.columns.leader")] },
    ],
  )

/** Work between two instants that is no task, such as a shift. `ids`: the participations that do it. */
export type TimedDuty = {
  readonly ids: readonly string[]
  readonly from: Date
  readonly to: Date
  readonly lines: readonly string[]
}
/** What the notebooks hold. `cardLines`: the moves of cards, by task. */
type NotebookWork = {
  readonly tasks: readonly PublishedTask[]
  readonly duties: readonly TimedDuty[]
  readonly cardLines: ReadonlyMap<string, readonly string[]>
}
/** `times`: none, a deadline, or a start and an end. `steps` get a row each. */
type NotebookEntry = Readonly<Record<"lines" | "steps", readonly string[]>> & { readonly times: readonly Date[] }

/** One person's tasks and duties, earliest first. */
function listEntries(
  id: string,
  { tasks, duties, cardLines }: NotebookWork,
  { t, locale, zone }: Words,
): NotebookEntry[] {
  const ofTasks = tasks
    .filter(({ ownerId, helperIds }) => [ownerId, ...helperIds].includes(id))
    .map((task) => ({
      times: [task.startsAt, task.dueAt].filter((at) => at !== null).map((at) => new Date(at)),
      lines: [
        (task.ownerId === id ? "" : `${t("sheet.helper")} · `) + titleOf(task),
        task.meetingStart ? dayAndTime(task.meetingStart, zone, locale) : "",
        task.room,
        task.standard,
      ],
      steps: cardLines.get(task.id) ?? [],
    }))
  const ofDuties = duties
    .filter(({ ids }) => ids.includes(id))
    .map(({ from, to, lines }) => ({ times: [from, to], lines, steps: [] }))
  const startOf = ({ times: [start] }: NotebookEntry): number => start?.getTime() ?? Number.MAX_SAFE_INTEGER
  return [...ofTasks, ...ofDuties].sort((a, b) => startOf(a) - startOf(b))
}

/** 写在本上: for each person all that they have to do, day by day, with boxes to tick. */
export function notebookBlocks(
  people: readonly { id: string; name: string; unit: string }[],
  work: NotebookWork,
  words: Words,
): ReportBlock[] {
  const { t, locale, zone } = words
  return people
    .map((person) => ({ person, own: listEntries(person.id, work, words) }))
    .filter(({ own }) => own.length > 0)
    .flatMap(({ person, own }, at): ReportBlock[] => [
      { kind: at === 0 ? "heading" : "page", text: `${person.name} ${person.unit}` },
      ...[...groupedBy(own, ({ times: [start] }) => (start ? dayLabel(start, zone, locale) : t("noDue")))].map(
        ([day, ofDay]) =>
          reportTable(
            "",
            [
              ["", 1.4],
              ["", 3.6],
              [day, 15.4],
              [t("result"), 6, "byHand"],
            ],
            ofDay.flatMap(({ times, lines, steps }) => [
              [
                "□",
                times.map((time) => timeLabel(time, zone, locale)).join("–\n"),
                lines.filter(Boolean).join("\n"),
                "",
              ],
              ...steps.map((step) => ["", "", step, ""]),
            ]),
          ),
      ),
    ])
}
