import type { Say } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, dayLabel, dayOf, spanLabel, type Zone } from "@/lib/kernel/zoned"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportTable } from "@/lib/session/documents/schema/report"
import type { TaskDto } from "@/lib/session/tasks/schema"
import type { RotaShift } from "../schema"
import { openPlaces } from "./conflicts"

type Words = {
  readonly t: Say<"shiftPapers">
  readonly locale: Locale
  readonly zone: Zone
  readonly nameOf: (participationId: string) => string
}

/** What one person's sheet holds, each earliest first. */
export type PersonalSheet = {
  readonly id: string
  readonly shifts: readonly RotaShift[]
  readonly tasks: readonly TaskDto[]
}

/** A sheet names so many of the others on a shift, and counts the rest. */
const MOST_COMPANIONS = 12

const lines = (...texts: string[]): string => texts.filter(Boolean).join("\n")
const hoursOf = ({ from, to }: RotaShift, { zone, locale }: Words): string =>
  spanLabel(fromMinutes(from), fromMinutes(to), zone, locale)
const dayOfShift = ({ from }: RotaShift, { zone, locale }: Words): string => dayLabel(fromMinutes(from), zone, locale)

/** The rota for the wall: a table for each day, in which the shifts of a post stand together. */
export function rotaTables(shifts: readonly RotaShift[], words: Words): ReportTable[] {
  const { t, locale, zone, nameOf } = words
  return [...groupedBy(shifts, ({ from }) => dayOf(fromMinutes(from), zone)).values()].map((ofDay) => {
    const day = dayOfShift(ofDay[0] as RotaShift, words)
    const rows = [...groupedBy(ofDay, ({ post }) => post).values()].flat().map((shift) => [
      shift.post,
      shift.place,
      hoursOf(shift, words),
      listed(
        shift.holders.map(({ id }) => nameOf(id)),
        locale,
      ),
      openPlaces(shift) > 0 ? t("needs", { count: openPlaces(shift) }) : "",
    ])
    const columns = [
      [t("post"), 8],
      [t("place"), 8],
      [t("hours"), 7],
      [t("helpers"), 18],
      [t("open"), 6],
    ] as const
    return { ...reportTable(day, columns, rows), continued: day }
  })
}

const ROWS_ON_PAGE = 13
/** The height of a day's heading and column heads, in rows. */
const ROWS_OF_HEAD = 3

/** Each day begins a page, so that it can hang by itself, unless all days fit on one. */
export function wallBlocks(tables: readonly ReportTable[]): ReportBlock[] {
  const fitsOnePage = tables.reduce((sum, { rows }) => sum + ROWS_OF_HEAD + rows.length, 0) <= ROWS_ON_PAGE
  return tables.flatMap((table, at): ReportBlock[] => [
    { kind: at === 0 || fitsOnePage ? "heading" : "page", text: table.title },
    { ...table, title: "" },
  ])
}

function shiftTable({ id, shifts }: PersonalSheet, words: Words): ReportTable {
  const { t, locale, nameOf } = words
  const rows = shifts.map((shift) => {
    const others = shift.holders.filter((holder) => holder.id !== id)
    const names = listed(
      others.slice(0, MOST_COMPANIONS).map((holder) => nameOf(holder.id)),
      locale,
    )
    return [
      lines(dayOfShift(shift, words), hoursOf(shift, words)),
      lines(shift.post, shift.place),
      others.length > MOST_COMPANIONS ? t("andMore", { names, count: others.length - MOST_COMPANIONS }) : names,
      shift.instructions,
    ]
  })
  const columns = [
    [t("when"), 10],
    [t("postAndPlace"), 11],
    [t("with"), 13],
    [t("instructions"), 13],
  ] as const
  return reportTable(t("shifts"), columns, rows)
}

function taskTable({ id, tasks }: PersonalSheet, { t, locale, zone }: Words): ReportTable {
  const rows = tasks.map((task) => [
    task.dueAt ? dayAndTime(new Date(task.dueAt), zone, locale) : "",
    lines(
      task.title,
      task.meetingTitle,
      task.ownerId === id || !task.ownerName ? "" : t("helping", { name: task.ownerName }),
    ),
    task.standard,
  ])
  return reportTable(
    t("tasks"),
    [
      [t("due"), 9],
      [t("task"), 21],
      [t("standard"), 17],
    ],
    rows,
  )
}

/** A page for each person. `facts` stand on every page, since the pages are handed out singly. */
export const sheetBlocks = (
  sheets: readonly PersonalSheet[],
  facts: readonly (readonly [label: string, value: string])[],
  words: Words,
): ReportBlock[] =>
  sheets.flatMap((sheet, at): ReportBlock[] => [
    { kind: at === 0 ? "heading" : "page", text: words.nameOf(sheet.id) },
    { kind: "facts", rows: facts },
    ...[shiftTable(sheet, words), taskTable(sheet, words)]
      .filter(({ rows }) => rows.length > 0)
      .map((table) => ({ ...table, continued: words.nameOf(sheet.id) })),
  ])
