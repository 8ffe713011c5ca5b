import type { AddedCell, AddedColumn } from "@/lib/core/people/schema/columns"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import {
  type Arrival,
  type Attendee,
  type Demand,
  type Option,
  type Question,
  REPLIES,
  type ReplyState,
} from "../schema"
import { valuesOf } from "./answers"
import { heldUntil } from "./exchanges"
import { findPartners } from "./partners"
import { daysText, dayText, valuesText, valueText, type Words } from "./words"

export type ColumnWithCells = AddedColumn & { cell(attendee: Attendee): AddedCell | null }

const TONES = {
  COMING: "pine",
  DECLINED: "seal",
  NONE: "neutral",
  ASKED: "amber",
  REPLACED: "amber",
  WAITING: "amber",
} as const

/** A congress approves leave on its own pages, so its replies are not `isEdited` here. */
export const replyColumn = (people: readonly Attendee[], isEdited: boolean, { t }: Words): ColumnWithCells => ({
  id: "reply",
  label: t("columns.reply"),
  isInUse: people.some(({ reply }) => reply !== "NONE"),
  ...(isEdited && { editor: "one", options: REPLIES.map((value) => ({ value, label: t(`reply.${value}`) })) }),
  cell: ({ reply }) => ({ values: [reply], text: t(`reply.${reply}`), tone: TONES[reply] }),
})

export const isExpected = (reply: ReplyState): boolean => !["DECLINED", "REPLACED", "WAITING"].includes(reply)

export function daysColumn(people: readonly Attendee[], days: readonly string[], words: Words): ColumnWithCells {
  const texts = new Map<string, string>()
  return {
    id: "days",
    label: words.t("columns.days"),
    isInUse: people.some(({ absentDays }) => absentDays.length > 0),
    editor: "several",
    options: days.map((value) => ({ value, label: dayText(value, words.locale) })),
    cell({ absentDays }) {
      const text = texts.get(absentDays.join()) ?? daysText(absentDays, days, words)
      texts.set(absentDays.join(), text)
      return { values: days.filter((day) => !absentDays.includes(day)), text }
    },
  }
}

/** The days on which somebody was checked in. */
export function cameColumn(arrivals: readonly Arrival[], { t, locale }: Words): ColumnWithCells {
  const byPerson = groupedBy(arrivals, ({ id }) => id)
  return {
    id: "came",
    label: t("columns.came"),
    isInUse: arrivals.length > 0,
    cell({ id }) {
      const values = byPerson.get(id)?.map(({ day }) => day)
      return values
        ? {
            values,
            filters: [...values, "any"],
            text: listed(
              values.map((day) => dayText(day, locale)),
              locale,
            ),
          }
        : null
    },
  }
}

/** "4 left", or "full, 2 waiting". Undefined without a limit. */
export function placesText(
  { places, isCancelled }: Option,
  demand: Demand | undefined,
  t: Words["t"],
): string | undefined {
  if (isCancelled) return t("places.cancelled")
  if (places === null) return undefined
  const left = places - (demand?.taken ?? 0)
  return left > 0 ? t("places.left", { count: left }) : t("places.full", { waiting: demand?.waiting.length ?? 0 })
}

/** What the filter of a meal's column calls a diner who has chosen nothing. */
export const NO_DISH = "none"

/** A meal's column marks the dishes that do not count, and lets diners without one be found. */
export function mealColumn(
  column: ColumnWithCells,
  dines: (attendee: Attendee) => boolean,
  { t }: Words,
): ColumnWithCells {
  return {
    ...column,
    cell(attendee) {
      const cell = column.cell(attendee)
      if (dines(attendee)) return cell ?? { values: [], text: "", filters: [NO_DISH] }
      return cell && { ...cell, filters: [], note: t("places.notDining") }
    },
  }
}

export function questionColumn(
  question: Question,
  demands: ReadonlyMap<string, Demand>,
  { t }: Words,
): ColumnWithCells {
  const { id, label, kind } = question
  const options = question.options.map((option) => ({
    value: option.id,
    label: valueText(question, option.id, t),
    hint: placesText(option, demands.get(option.id), t),
  }))
  return {
    id,
    label,
    isInUse: true,
    editor: kind === "TEXT" ? "text" : kind === "MULTIPLE" ? "several" : "one",
    options: kind === "MULTIPLE" || kind === "TEXT" ? options : [...options, { value: "", label: t("noAnswer") }],
    cell(attendee) {
      const values = valuesOf(attendee, id)
      if (values.length === 0) return null
      const own = attendee.answers.filter(({ questionId }) => questionId === id)
      const counted = isExpected(attendee.reply) ? own.flatMap(({ value, isExcused }) => (isExcused ? [] : value)) : []
      const cancelled = values.filter((value) =>
        question.options.some((option) => option.id === value && option.isCancelled),
      )
      const waiting = own.find(({ isWaiting, value }) => isWaiting && values.includes(value))
      const kept = waiting && heldUntil(attendee, waiting)
      const position = (demands.get(waiting?.value ?? "")?.waiting.indexOf(waiting?.id ?? "") ?? -1) + 1
      return {
        values,
        text: valuesText(question, values, t),
        ...(counted.length !== values.length && { filters: counted }),
        ...(own.some(({ isExcused }) => isExcused) && { note: t("places.excused") }),
        ...(position > 0 && {
          note: kept
            ? t("places.waitingWith", { position, title: valuesText(question, [kept.value], t) })
            : t("places.waiting", { position }),
        }),
        ...(cancelled.length > 0 && {
          note:
            values.length > 1
              ? t("places.cancelledChoice", { title: valuesText(question, cancelled, t) })
              : t("places.cancelled"),
        }),
      }
    },
  }
}

/** Whom somebody brings, whose guest they are, and their partners. */
export function partyColumns(people: readonly Attendee[], { t }: Words): ColumnWithCells[] {
  const parties = groupedBy(people, ({ guestOfId }) => guestOfId)
  const names = new Map(people.map(({ id, name }) => [id, name]))
  const partnersOf = findPartners(people)
  const cellOf = (text = ""): AddedCell | null => (text === "" ? null : { values: [text], text })
  return [
    {
      id: "guests",
      label: t("columns.guests"),
      isInUse: people.some(({ guestOfId }) => guestOfId),
      editor: "text",
      hint: t("guestsHint"),
      cell: ({ id }) =>
        cellOf(
          parties
            .get(id)
            ?.map(({ name, isUnnamed }) => (isUnnamed ? "+1" : name))
            .join("; "),
        ),
    },
    {
      id: "host",
      label: t("columns.host"),
      isInUse: false,
      cell: ({ guestOfId }) => cellOf(names.get(guestOfId ?? "")),
    },
    {
      id: "partner",
      label: t("columns.partner"),
      isInUse: people.some(({ partnerId }) => names.has(partnerId ?? "")),
      editor: "text",
      hint: t("partnerHint"),
      cell: ({ id }) =>
        cellOf(
          partnersOf(id)
            .map(({ name }) => name)
            .join("; "),
        ),
    },
  ]
}
