"use client"

import { useTranslations } from "next-intl"
import type { z } from "zod"
import { ActionForm, FormDialog } from "@/components/ui/action-form"
import { Dialog } from "@/components/ui/dialog"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { TickGroups } from "@/components/ui/tick-groups"
import { isDayAndTime, leadDeadline } from "@/lib/core/events/rules/lead-time"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { resolveLocalTime } from "@/lib/kernel/clock-change"
import type { Editing } from "@/lib/kernel/editing"
import { fromMinutes } from "@/lib/kernel/interval"
import { refuse } from "@/lib/kernel/outcome"
import { leadTimeOf } from "@/lib/session/tasks/rules/lead"
import { blankTask, startBefore } from "@/lib/session/tasks/rules/task"
import type { createTaskInput, TaskDto, TaskRecord } from "@/lib/session/tasks/schema"
import { TASK_PROOFS, USUAL_DUE_TIME } from "@/lib/session/tasks/schema/choices"
import { DeadlineFields, type TypedDeadline } from "./deadline-fields"
import { OwnerPicker } from "./owner-picker"
import type { TaskScene } from "./types"

type Typed = Omit<z.input<typeof createTaskInput>, "dueAt" | "priority"> & TypedDeadline & { priority: string }

function KindFields({ given }: { given: TaskRecord }) {
  const t = useTranslations("tasks")
  return (
    <FieldGroup>
      <SelectField name="area" label={t("fields.area")} defaultValue={given.area}>
        {optionsFor(WORK_AREAS, (area) => t(`areas.${area}`))}
      </SelectField>
      <SelectField name="proof" label={t("fields.proof")} defaultValue={given.proof}>
        {optionsFor(TASK_PROOFS, (proof) => t(`proofs.${proof}`))}
      </SelectField>
      <SelectField name="priority" label={t("fields.priority")} defaultValue={given.priority}>
        {optionsFor(["1", "2", "3"], (priority) => t(`priorities.${priority}`))}
      </SelectField>
      <TextField
        name="position"
        type="number"
        min={0}
        max={1e6}
        label={t("fields.position")}
        defaultValue={given.position}
      />
    </FieldGroup>
  )
}

/** Creates or changes one task. */
export function TaskForm({ scene, task, onClose }: { scene: TaskScene; task: TaskDto | null; onClose: () => void }) {
  const t = useTranslations("tasks")
  const { eventId, zone, staff, leaders, tasks, calledOff, actions } = scene
  const given = task ?? blankTask("")
  const others = [...tasks, ...calledOff.filter(({ id }) => given.afterIds.includes(id))]
    .filter(({ id }) => id !== given.id)
    .map(({ id, title, meetingTitle }) => ({ id, name: title, group: meetingTitle || t("wholeEvent") }))
  const afterIds = given.afterIds.filter((id) => others.some((other) => other.id === id))
  const save = async (
    { counting, day = "", time, startTime, repetition = "", amount = 0, ...typed }: Typed,
    editing?: Editing,
  ) => {
    const due = day ? resolveLocalTime(day, (time || USUAL_DUE_TIME) + repetition, zone) : null
    if (due && !due.ok) return due
    const dueAt = due ? fromMinutes(due.value).toISOString() : null
    // A day with a time is shown as its date, and stays relative unless that is edited.
    const dated = isDayAndTime(given) && dueAt === given.dueAt ? undefined : { leadDays: null, leadMinutes: null }
    const lead = counting === "date" ? dated : counting && leadTimeOf({ stage: typed.stage, amount, unit: counting })
    const counted = lead && leadDeadline({ ...typed, ...lead, meetingId: typed.meetingId || null }, scene.leadGround)
    const end = counted ?? (dueAt ? new Date(dueAt) : null)
    const start = startTime && end ? startBefore(end, startTime, zone) : null
    if (startTime && !start) return refuse({ code: "task_start_not_before_deadline" })
    const input = {
      ...typed,
      ...lead,
      priority: Number(typed.priority),
      startsAt: start?.toISOString() ?? null,
      dueAt: start && end ? end.toISOString() : dueAt,
    }
    return task
      ? actions.update({ ...input, taskId: task.id, revision: task.revision }, editing)
      : actions.create(input)
  }
  const remove = task && (
    <FormDialog
      tone="danger"
      label={t("remove")}
      about={task.title}
      lead={t(task.files.length > 0 ? "removeWithFiles" : "removeLead")}
      submit={t("remove")}
      done={t("removed")}
      action={actions.remove}
      fixed={{ eventId, taskId: task.id }}
      onDone={onClose}
    />
  )
  return (
    <Dialog open wide onClose={onClose} title={t(task ? "editTitle" : "new")} footer={remove}>
      <ActionForm
        action={save}
        fixed={{ eventId }}
        submit={t("save")}
        done={t(task ? "saved" : "created")}
        onDone={onClose}
      >
        <TextField name="title" label={t("fields.title")} defaultValue={given.title} maxLength={200} required />
        <TextAreaField
          name="standard"
          rows={2}
          label={t("fields.standard")}
          placeholder={t("fields.standardHint")}
          defaultValue={given.standard}
          maxLength={1000}
        />
        <OwnerPicker
          eventId={eventId}
          name="ownerId"
          label={t("fields.owner")}
          empty={t("noOwner")}
          from={staff}
          given={[given.ownerId]}
        />
        <DeadlineFields scene={scene} given={given}>
          <FieldGroup least={230}>
            <OwnerPicker
              eventId={eventId}
              name="backupId"
              label={t("fields.backup")}
              empty={t("nobody")}
              from={staff}
              given={[given.backupId]}
            />
            <OwnerPicker
              eventId={eventId}
              name="leaderId"
              label={t("fields.leader", { assembly: scene.assembly })}
              empty={t("nobody")}
              from={leaders}
              given={[given.leaderId]}
            />
          </FieldGroup>
          <OwnerPicker
            eventId={eventId}
            many
            name="helperIds[]"
            label={t("fields.helpers")}
            from={staff}
            given={given.helperIds}
          />
          <KindFields given={given} />
          <MoreFields label={`${t("fields.after")} ${afterIds.length || ""}`}>
            <TickGroups name="afterIds" legend={t("fields.after")} things={others} given={afterIds} least={250} />
          </MoreFields>
        </DeadlineFields>
      </ActionForm>
    </Dialog>
  )
}
