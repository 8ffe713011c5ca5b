"use client"

import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { Scroller } from "@/components/ui/scroller"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import { firstDayOfWeek } from "@/lib/kernel/country-habits"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayLabel, dayOf, shortDay, type Zone } from "@/lib/kernel/zoned"
import { criticalPath } from "@/lib/session/tasks/rules/dependencies"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { dueText, taskWeight } from "@/lib/session/tasks/rules/task"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { TASK_STATUSES } from "@/lib/session/tasks/schema/choices"
import { WorkList } from "./task-parts"
import type { TaskViewProps } from "./task-table"

const CARDS = 40
const dueDay = ({ dueAt }: TaskDto, zone: Zone): string => (dueAt ? dayOf(new Date(dueAt), zone) : "")

function OpenTask({ task, scene, onEdit }: Omit<TaskViewProps, "shown"> & { task: TaskDto }) {
  const late = isOverdue(task, scene.now)
  const look = classNames(
    "block min-h-[24px] text-left",
    late && "text-seal",
    task.status === "DONE" && "text-ink-2 line-through",
  )
  const words = (
    <>
      {late ? "● " : ""}
      {task.title} <span className="text-ink-2">{task.ownerName}</span>
    </>
  )
  return scene.editable ? (
    <button type="button" title={task.meetingTitle} className={look} onClick={() => onEdit(task)}>
      {words}
    </button>
  ) : (
    <span className={look}>{words}</span>
  )
}

/** One column for each state. A task moves on by its buttons. */
export function StatusBoard({ scene: { zone, now, actions }, shown }: TaskViewProps) {
  const t = useTranslations("tasks")
  const [most, setMost] = useState(CARDS)
  return (
    <div className="grid gap-3 p-3 lg:grid-cols-3">
      {TASK_STATUSES.map((status) => {
        const own = shown.filter((task) => task.status === status)
        return (
          <div key={status} className="min-w-0 rounded-md border border-line">
            <h3 className="m-0 bg-paper-2 px-4 py-1 font-semibold text-[15px]">
              {t(`statuses.${status}`)} {own.length}
            </h3>
            <WorkList tasks={own.slice(0, most)} zone={zone} now={now} actions={actions} />
            {own.length > most ? (
              <Button className="m-3" onClick={() => setMost(most + CARDS)}>
                {t("more", { count: own.length - most })}
              </Button>
            ) : null}
          </div>
        )
      })}
    </div>
  )
}

const PER_DAY = 4

/** The weeks in which something is due. A phone lists the days. */
export function TaskCalendar({ shown, ...rest }: TaskViewProps) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const { zone, now } = rest.scene
  const byDay = groupedBy(
    shown.filter(({ dueAt }) => dueAt),
    (task) => dueDay(task, zone),
  )
  const weeks = new Set([...byDay.keys()].map(firstDayOfWeek))
  const lines = (tasks: readonly TaskDto[]) => tasks.map((task) => <OpenTask key={task.id} task={task} {...rest} />)
  return (
    <div className="grid text-[13px] leading-snug md:grid-cols-7">
      {[...weeks]
        .flatMap((first) => Array.from({ length: 7 }, (_, more) => dayAfter(first, more)))
        .map((day) => {
          const own = byDay.get(day) ?? []
          return (
            <div
              key={day}
              className={classNames(
                "border-line-2 border-r border-b p-2",
                own.length === 0 && "hidden bg-paper md:block",
                day === dayOf(now, zone) && "bg-blue-soft",
              )}
            >
              <h3 className="m-0 mb-1 font-semibold">{dayLabel(new Date(day), "UTC", locale)}</h3>
              {lines(own.slice(0, PER_DAY))}
              {own.length > PER_DAY ? (
                <details>
                  <summary className="min-h-[24px] text-blue">{t("more", { count: own.length - PER_DAY })}</summary>
                  {lines(own.slice(PER_DAY))}
                </details>
              ) : null}
            </div>
          )
        })}
    </div>
  )
}

/** The weight of a day from which it is full, and from which it is too full. */
const FULL = 8
const TOO_FULL = 16

/** People and days: the tasks each owns, weighted by priority. */
export function TaskLoad({ scene: { zone }, shown }: TaskViewProps) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const days = [...new Set(shown.map((task) => dueDay(task, zone)))]
  const weight = (tasks: readonly TaskDto[] = []) => tasks.reduce((sum, task) => sum + taskWeight(task), 0)
  const people = [...groupedBy(shown, ({ ownerName }) => ownerName || t("noOwner"))].sort(
    ([, a], [, b]) => weight(b) - weight(a),
  )
  return (
    <>
      <p className="m-0 px-4 py-2 text-[14px] text-ink-2">{t("load.lead")}</p>
      <Scroller label={t("views.load")}>
        <table className="sheet-table">
          <thead>
            <tr>
              {[t("person"), t("load.total")].map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
              {days.map((day) => (
                <th key={day} scope="col">
                  {day ? shortDay(new Date(day), "UTC", locale) : t("noDue")}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {people.map(([name, own]) => {
              const byDay = groupedBy(own, (task) => dueDay(task, zone))
              return (
                <tr key={name}>
                  <th scope="row" className="sticky left-0">
                    {name}
                  </th>
                  <td>{weight(own)}</td>
                  {days.map((day) => {
                    const sum = weight(byDay.get(day))
                    return (
                      <td key={day}>
                        {sum > 0 ? (
                          <Badge mark tone={sum >= TOO_FULL ? "seal" : sum >= FULL ? "amber" : "blue"}>
                            {sum}
                          </Badge>
                        ) : null}
                      </td>
                    )
                  })}
                </tr>
              )
            })}
          </tbody>
        </table>
      </Scroller>
    </>
  )
}

/** The critical path to a meeting. Each bar is the time between the deadline of the task before and its own. */
export function TaskPath({ shown: _, ...rest }: TaskViewProps) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const { tasks, meetings, zone, now } = rest.scene
  const [meetingId, setMeeting] = useAddressChoice<string>("to", "")
  const chain = criticalPath(
    tasks,
    tasks.filter((task) => task.stage === "before" && (meetingId === "" || task.meetingId === meetingId)),
  )
  const times = chain.map(({ dueAt }) => (dueAt ? Date.parse(dueAt) : now.getTime()))
  const first = Math.min(...times)
  const place = (at: number): number =>
    (98 * ((times[Math.max(0, at)] ?? first) - first)) / (Math.max(...times) - first || 1)
  return (
    <div className="p-4">
      <SelectField
        label={t("path.to")}
        hint={t("path.lead")}
        value={meetingId}
        onChange={({ target }) => setMeeting(target.value)}
        className="max-w-xl"
      >
        <option value="">{t("wholeEvent")}</option>
        {namedOptions(
          meetings
            .filter(({ id }) => tasks.some((task) => task.meetingId === id))
            .map(({ id, title }) => ({ id, name: title })),
        )}
      </SelectField>
      {chain.length === 0 ? <p>{t("path.none")}</p> : null}
      <ol className="m-0 mt-2 list-none p-0">
        {chain.map((task, at) => {
          const waits = tasks
            .filter(({ id }) => task.afterIds.includes(id) && id !== chain[at - 1]?.id)
            .map(({ title }) => title)
          const bar = {
            left: `${Math.min(place(at - 1), place(at))}%`,
            width: `${Math.abs(place(at) - place(at - 1))}%`,
          }
          return (
            <li key={task.id} className="grid border-line-2 border-t md:grid-cols-[2fr_3fr]">
              <div className="py-1 pr-3">
                <OpenTask task={task} {...rest} />
                <span className="text-[13px] text-ink-2">
                  {[
                    dueText(task, zone, locale),
                    task.meetingTitle,
                    waits.length > 0 && t("path.also", { names: listed(waits, locale) }),
                  ]
                    .filter(Boolean)
                    .join(" · ")}
                </span>
              </div>
              <div aria-hidden="true" className="drawing relative min-h-6">
                {at > 0 ? (
                  <span className="absolute top-0 h-1/2 border-ink-2 border-l" style={{ left: `${place(at - 1)}%` }} />
                ) : null}
                {at < chain.length - 1 ? (
                  <span className="absolute top-1/2 h-1/2 border-ink-2 border-l" style={{ left: `${place(at)}%` }} />
                ) : null}
                <span
                  className={classNames(
                    "absolute top-1/2 -mt-1.5 h-3 min-w-1.5 rounded-sm",
                    task.status === "DONE" ? "bg-pine" : isOverdue(task, now) ? "bg-seal" : "bg-blue",
                  )}
                  style={bar}
                />
              </div>
            </li>
          )
        })}
      </ol>
    </div>
  )
}
