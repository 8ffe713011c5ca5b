"use client"

import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { Segmented } from "@/components/ui/segmented"
import { useAction } from "@/components/ui/use-action"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayLabel } from "@/lib/kernel/zoned"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { OwnerPicker } from "./owner-picker"
import { TaskRow } from "./task-row"
import type { TaskScene } from "./types"

export type TaskViewProps = {
  scene: TaskScene
  shown: readonly TaskDto[]
  onEdit: (task: TaskDto) => void
  showsTools?: boolean
}
const GROUPINGS = ["day", "area", "person"] as const
const PAGE = 60

function ChosenTasks({
  scene: { eventId, assembly, staff, leaders, actions },
  taskIds,
  onDone,
}: {
  scene: TaskScene
  taskIds: string[]
  onDone: () => void
}) {
  const t = useTranslations("tasks")
  const assign = useAction(actions.assign, { done: t("assigned"), onDone })
  const common = { action: actions.edit, onDone, lead: t("bulk.count", { count: taskIds.length }) }
  return (
    <>
      <OwnerPicker
        eventId={eventId}
        label={t("assignChosen", { count: taskIds.length })}
        empty={t("chooseOwner")}
        from={staff}
        value={[]}
        onChange={([owner]) => owner && assign.run({ eventId, taskIds, ownerId: owner.id })}
        className="w-52"
      />
      <FormDialog {...common} label={t("bulk.edit")} submit={t("save")} done={t("saved")} fixed={{ eventId, taskIds }}>
        <FieldGroup least={220}>
          <OwnerPicker
            eventId={eventId}
            name="backupId"
            label={t("fields.backup")}
            empty={t("bulk.same")}
            from={staff}
          />
          <OwnerPicker
            eventId={eventId}
            name="leaderId"
            label={t("fields.leader", { assembly })}
            empty={t("bulk.same")}
            from={leaders}
          />
          <SelectField name="area" label={t("fields.area")}>
            {optionsFor(["", ...WORK_AREAS], (area) => (area ? t(`areas.${area}`) : t("bulk.same")))}
          </SelectField>
          <SelectField name="priority" label={t("fields.priority")}>
            {optionsFor(["", "1", "2", "3"], (priority) => (priority ? t(`priorities.${priority}`) : t("bulk.same")))}
          </SelectField>
          <TextField name="days" type="number" min={-365} max={365} label={t("bulk.days")} />
        </FieldGroup>
      </FormDialog>
      <FormDialog
        {...common}
        tone="danger"
        label={t("remove")}
        submit={t("remove")}
        done={t("removed")}
        fixed={{ eventId, taskIds, remove: true }}
      >
        {t("bulk.removeLead")}
      </FormDialog>
    </>
  )
}

/** 任务分解表: tasks by day, area or person, to be changed one by one or together. */
export function TaskTable({ scene, shown, onEdit, showsTools }: TaskViewProps) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const [by, setBy] = useAddressChoice("by", "day" as (typeof GROUPINGS)[number], GROUPINGS)
  const [most, setMost] = useState(PAGE)
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set())
  const chosen = shown.flatMap(({ id }) => (ticked.has(id) ? id : []))
  const heading = ({ area, ownerName, dueAt }: TaskDto): string => {
    if (by === "day") return dueAt ? dayLabel(new Date(dueAt), scene.zone, locale) : t("noDue")
    return by === "area" ? t(`areas.${area}`) : ownerName || t("noOwner")
  }
  const all = groupedBy(
    by === "area" ? shown.toSorted((a, b) => WORK_AREAS.indexOf(a.area) - WORK_AREAS.indexOf(b.area)) : shown,
    heading,
  )
  const toggle = (id: string) =>
    setTicked(new Set(ticked.has(id) ? chosen.filter((other) => other !== id) : [...chosen, id]))
  return (
    <>
      <div className="flex flex-wrap items-end gap-3 px-4 py-2 empty:hidden">
        {scene.editable && (showsTools || chosen.length > 0) ? (
          <CheckField
            label={t("bulk.all", { count: shown.length })}
            checked={chosen.length === shown.length}
            onChange={({ target }) => setTicked(new Set(target.checked ? shown.map(({ id }) => id) : []))}
          />
        ) : null}
        {showsTools ? (
          <Segmented
            label={t("groupBy")}
            value={by}
            onChange={setBy}
            options={GROUPINGS.map((value) => ({ value, label: t(`by.${value}`) }))}
          />
        ) : null}
        {chosen.length > 0 ? <ChosenTasks scene={scene} taskIds={chosen} onDone={() => setTicked(new Set())} /> : null}
      </div>
      {[...groupedBy([...all.values()].flat().slice(0, most), heading)].map(([name, tasks]) => (
        <div key={name}>
          <h3 className="m-0 bg-paper-2 px-4 py-1 font-semibold text-[14px]">
            {name}{" "}
            <span className="font-normal text-ink-2">· {t("groupCount", { count: all.get(name)?.length ?? 0 })}</span>
          </h3>
          <ul className="m-0 list-none p-0">
            {tasks.map((task) => (
              <TaskRow
                key={task.id}
                task={task}
                scene={scene}
                chosen={ticked.has(task.id)}
                onToggle={() => toggle(task.id)}
                onEdit={() => onEdit(task)}
              />
            ))}
          </ul>
        </div>
      ))}
      {shown.length > most ? (
        <Button className="m-3" onClick={() => setMost(most + 4 * PAGE)}>
          {t("more", { count: shown.length - most })}
        </Button>
      ) : null}
    </>
  )
}
