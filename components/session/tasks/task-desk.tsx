"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { UndoButtons } from "@/components/core/undo/undo-buttons"
import { useHistory } from "@/components/core/undo/use-history"
import { useUndoKeys } from "@/components/core/undo/use-undo-keys"
import { FormDialog } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { More } from "@/components/ui/more"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import { useAction } from "@/components/ui/use-action"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import { useList } from "@/components/ui/use-list"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { CalledOff } from "./called-off"
import { filteredTasks, SHOWS, type Show, type TaskFilter } from "./filter"
import { OwnerPicker } from "./owner-picker"
import { QuickAdd } from "./quick-add"
import { TaskForm } from "./task-form"
import { TaskTable } from "./task-table"
import { StatusBoard, TaskCalendar, TaskLoad, TaskPath } from "./task-views"
import type { TaskScene } from "./types"
import { useTaskFilter } from "./use-task-filter"

const VIEWS = { table: TaskTable, board: StatusBoard, calendar: TaskCalendar, load: TaskLoad, path: TaskPath }
const VIEW_NAMES = Object.keys(VIEWS) as (keyof typeof VIEWS)[]

/** 移交: all of somebody's unfinished tasks at once, with who gets how many shown before. */
function HandOver({ scene: { eventId, staff, tasks, calledOff, actions } }: { scene: TaskScene }) {
  const t = useTranslations("tasks")
  const list = useList()
  const [fromId, setFrom] = useState("")
  const [successor, setSuccessor] = useState("")
  const theirs = [...tasks, ...calledOff].filter(({ ownerId, status }) => ownerId === fromId && status !== "DONE")
  const heirs = groupedBy(theirs, ({ backupName }) => successor || backupName || t("nobody"))
  return (
    <FormDialog
      label={t("handOver.title")}
      lead={t("handOver.lead")}
      submit={t("handOver.title")}
      done={t("handOver.done")}
      action={actions.handOver}
      fixed={{ eventId }}
    >
      <Picker
        name="fromId"
        label={t("handOver.from")}
        empty={t("chooseOwner")}
        from={staff}
        value={[fromId]}
        onChange={([person]) => setFrom(person?.id ?? "")}
        required
      />
      <OwnerPicker
        eventId={eventId}
        name="toId"
        label={t("handOver.to")}
        empty={t("handOver.toBackups")}
        from={staff}
        onChange={([person]) => setSuccessor(person?.name ?? "")}
        hint={list([...heirs].map(([name, own]) => t("handOver.gets", { name, count: own.length })))}
      />
      <TextField name="reason" label={t("handOver.reason")} required minLength={2} maxLength={200} />
    </FormDialog>
  )
}

/** All tasks of an event. Other views and filters appear on request. `links`: further entries for the More menu. */
export function TaskDesk({
  scene,
  undoable,
  links,
}: {
  scene: TaskScene
  links: ReactNode
  undoable: Undoable | null
}) {
  const t = useTranslations("tasks")
  const { eventId, tasks, missing, editable, actions, now, staff } = scene
  const [filter, setFilter] = useTaskFilter()
  const [view, setView] = useAddressChoice<keyof typeof VIEWS>("view", "table", VIEW_NAMES)
  const [form, setForm] = useState<TaskDto | "new" | null>(null)
  const history = useHistory({ eventId, read: undoable, turn: actions.turn })
  useUndoKeys(history, editable && form === null)
  const template = useAction(actions.applyKeyTasks, { done: (value) => t("templateDone", { added: value.added }) })
  const put = (part: Partial<TaskFilter>) => setFilter({ ...filter, ...part })
  const shown = filteredTasks(
    tasks,
    view === "board" && filter.show === "open" ? { ...filter, show: "all" } : filter,
    now,
    scene.zone,
  )
  const View = VIEWS[view]
  const [showsTools, setShowsTools] = useState(view !== "table" || filter.ownerId !== "")
  const buttons = (
    <>
      {tasks.length > 0 ? (
        <SelectField
          hideLabel
          label={t("show")}
          value={filter.show}
          onChange={({ target }) => put({ show: target.value as Show })}
          className="w-32"
        >
          {optionsFor(SHOWS, (value) => t(`filters.${value}`))}
        </SelectField>
      ) : null}
      {editable ? <UndoButtons history={history} /> : null}
      {editable ? <Button onClick={() => setForm("new")}>{t("new")}</Button> : null}
      <More>
        {showsTools ? null : <Button onClick={() => setShowsTools(true)}>{t("showTools")}</Button>}
        {editable ? <HandOver scene={scene} /> : null}
        {links}
      </More>
    </>
  )
  return (
    <div className="flex flex-col gap-3">
      {missing > 0 && editable ? (
        <Callout
          tone="amber"
          title={t("missingTitle", { missing })}
          action={
            <Button busy={template.busy} onClick={() => template.run({ eventId })}>
              {t("applyTemplate")}
            </Button>
          }
        >
          {t("missingBody")}
        </Callout>
      ) : null}
      {editable ? <QuickAdd primary scene={scene} /> : null}
      <Panel
        className="overflow-visible!"
        title={t("list")}
        aside={t("shown", { shown: shown.length, all: tasks.length })}
        actions={buttons}
      >
        {showsTools ? (
          <div className="flex flex-wrap items-end gap-3 border-line-2 border-b px-4 py-2">
            <Segmented
              label={t("view")}
              value={view}
              onChange={setView}
              options={VIEW_NAMES.map((value) => ({ value, label: t(`views.${value}`) }))}
            />

            <Picker
              label={t("person")}
              empty={t("everybody")}
              from={staff}
              value={[filter.ownerId]}
              onChange={([owner]) => put({ ownerId: owner?.id ?? "" })}
              className="w-44"
            />
            <TextField
              label={t("search")}
              value={filter.query}
              onChange={({ target }) => put({ query: target.value })}
              className="w-44"
            />
            {filter.ownerId ? (
              <a className="py-1.5 text-[14px] text-blue" href={`/events/${eventId}/tasks/person/${filter.ownerId}`}>
                {t("personSheet")}
              </a>
            ) : null}
          </div>
        ) : null}
        <CalledOff scene={scene} onEdit={setForm} />
        {shown.length > 0 ? (
          <View scene={scene} shown={shown} showsTools={showsTools} onEdit={setForm} />
        ) : (
          <EmptyState title={t(tasks.length === 0 ? "none" : "noneShown")}>
            {tasks.length === 0 ? t("noneBody", { assembly: scene.assembly }) : null}
          </EmptyState>
        )}
      </Panel>
      {form ? <TaskForm scene={scene} task={form === "new" ? null : form} onClose={() => setForm(null)} /> : null}
    </div>
  )
}
