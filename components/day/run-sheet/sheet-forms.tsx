"use client"
import { useTranslations } from "next-intl"
import type { ComponentProps } from "react"
import { useRef } from "react"
import type { z } from "zod"
import { Picker } from "@/components/core/directory/picker"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import type { editSheetInput, RunContent, ShownStep } from "@/lib/day/run-sheet/schema"
import { CREW_POSTS, STAGE_NOTES } from "@/lib/day/run-sheet/schema/choices"
import type { Outcome } from "@/lib/kernel/outcome"

/** What all forms of a sheet share. `shown`: its steps as they are read. */
export type SheetEditing = {
  readonly action: (input: z.input<typeof editSheetInput>) => Promise<Outcome<null>>
  readonly fixed: MeetingInEvent & { readonly revision: number }
  readonly sheet: RunContent
  readonly shown: readonly Pick<ShownStep, "id" | "title">[]
  readonly people: readonly Candidate[]
  readonly fields: readonly string[]
  readonly early: number
}
type Props = { editing: SheetEditing }

const minutesField = { type: "number", min: 0, max: 600 } as const
/** The places of a list in a form: those in use and two more. */
const placesOf = ({ length }: readonly unknown[] = []): number[] => [...Array(Math.min(12, length + 2)).keys()]

function ScriptField({ fields, text }: { fields: readonly string[]; text?: string }) {
  const t = useTranslations("runSheet")
  const frame = useRef<HTMLDivElement>(null)
  const insert = (field: string) => {
    const area = frame.current?.querySelector("textarea")
    area?.setRangeText(field, area.selectionStart, area.selectionEnd, "end")
    area?.focus()
  }
  return (
    <div ref={frame} className="grid gap-3 sm:grid-cols-[1fr_160px]">
      <TextAreaField
        name="step.script"
        label={t("script")}
        hint={t("scriptHint")}
        rows={5}
        maxLength={4000}
        defaultValue={text}
      />
      <SelectField label={t("insertField")} value="" onChange={({ target }) => insert(target.value)}>
        {optionsFor(["", ...fields], (field) => field)}
      </SelectField>
    </div>
  )
}

/** Changes the step at a place, or without one adds a step. */
export function StepForm({
  editing: { action, fixed, sheet, shown, people, fields },
  at = -1,
}: Props & { at?: number }) {
  const t = useTranslations("runSheet")
  const live = useTranslations("live")
  const step = sheet.steps[at]
  return (
    <FormDialog
      wide
      size="sm"
      label={t(step ? "change" : "addStep")}
      about={shown[at]?.title}
      submit={live("save")}
      action={action}
      fixed={{ ...fixed, edit: "step", stepId: step?.id ?? null }}
    >
      <FieldGroup least={190}>
        <TextField name="step.title" label={live("step")} required maxLength={100} defaultValue={step?.title} />
        <TextField
          name="step.minutes"
          label={live("minutes")}
          hint={t("minutesHint")}
          {...minutesField}
          defaultValue={step?.minutes ?? ""}
        />
        <Picker name="step.whoId" label={live("who")} empty={t("byPlan")} from={people} given={[step?.whoId]} />
        <SelectField
          name="afterId"
          label={t("after")}
          defaultValue={shown[(step ? at : shown.length - 1) - 1]?.id ?? ""}
        >
          <option value="">{t("first")}</option>
          {namedOptions(shown.flatMap(({ id, title }) => (id === step?.id ? [] : { id, name: title })))}
        </SelectField>
      </FieldGroup>
      <ScriptField fields={fields} text={step?.script} />
      <MoreFields
        label={t("moreStepFields")}
        defaultOpen={step && (step.cues.length > 0 || STAGE_NOTES.some((note) => step[note]))}
      >
        <FieldGroup>
          {STAGE_NOTES.map((note) => (
            <TextField
              key={note}
              name={`step.${note}`}
              label={live(`notes.${note}`)}
              maxLength={60}
              defaultValue={step?.[note]}
            />
          ))}
        </FieldGroup>
        {placesOf(step?.cues).map((place) => (
          <FieldGroup key={place} least={240} legend={`${live("cues")} ${place + 1}`}>
            <TextField
              name={`step.cues.${place}.text`}
              label={t("matter")}
              maxLength={100}
              defaultValue={step?.cues[place]?.text}
            />
            <Picker
              name={`step.cues.${place}.personId`}
              label={live("who")}
              empty={live("nobody")}
              from={people}
              given={[step?.cues[place]?.personId]}
            />
            <TextField
              name={`step.cues.${place}.before`}
              label={t("before")}
              {...minutesField}
              defaultValue={step?.cues[place]?.before ?? 0}
            />
          </FieldGroup>
        ))}
      </MoreFields>
      {step ? <CheckField name="remove" label={t("removeStep")} /> : null}
    </FormDialog>
  )
}

/** The dialog that changes one part of a sheet. */
function PartDialog<I, T>(props: Omit<ComponentProps<typeof FormDialog<I, T>>, "label" | "submit">) {
  return (
    <FormDialog
      wide
      size="sm"
      label={useTranslations("runSheet")("change")}
      submit={useTranslations("live")("save")}
      {...props}
    />
  )
}

export function CrewForm({ editing: { action, fixed, sheet, people, early } }: Props) {
  const t = useTranslations("runSheet")
  const live = useTranslations("live")
  return (
    <PartDialog about={live("crew")} action={action} fixed={{ ...fixed, edit: "people" }}>
      <Picker name="chairId" label={t("chair")} empty={t("byPlan")} from={people} given={[sheet.chairId]} />
      {CREW_POSTS.map((post, at) => {
        const own = sheet.crew.find((member) => member.post === post)
        return (
          <FieldGroup key={post} least={240} legend={live(`posts.${post}`)}>
            <input type="hidden" name={`crew.${at}.post`} value={post} />
            <Picker
              name={`crew.${at}.personId`}
              label={live("who")}
              empty={live("nobody")}
              from={people}
              given={[own?.personId]}
            />
            <Picker
              name={`crew.${at}.backupId`}
              label={live("backup")}
              empty={live("nobody")}
              from={people}
              given={[own?.backupId]}
            />
            <TextField
              name={`crew.${at}.early`}
              label={live("early")}
              {...minutesField}
              defaultValue={own?.early ?? early}
            />
          </FieldGroup>
        )
      })}
    </PartDialog>
  )
}

export function WaitingForm({ editing: { action, fixed, sheet, people } }: Props) {
  const t = useTranslations("runSheet")
  const live = useTranslations("live")
  return (
    <FormDialog
      wide
      size="sm"
      label={t("change")}
      about={t("waiting")}
      lead={t("waitingLead")}
      submit={live("save")}
      action={action}
      fixed={{ ...fixed, edit: "waiting" }}
    >
      {placesOf(sheet.waiting).map((at) => (
        <FieldGroup key={at} least={240} legend={`${at + 1}`}>
          <TextField
            name={`waiting.${at}.title`}
            label={t("matter")}
            maxLength={40}
            defaultValue={sheet.waiting[at]?.title}
          />
          <TextField
            name={`waiting.${at}.after`}
            label={t("afterEnd")}
            {...minutesField}
            defaultValue={sheet.waiting[at]?.after ?? 10}
          />
          <Picker
            name={`waiting.${at}.personId`}
            label={live("who")}
            empty={live("nobody")}
            from={people}
            given={[sheet.waiting[at]?.personId]}
          />
        </FieldGroup>
      ))}
    </FormDialog>
  )
}

export function AwardsForm({ editing: { action, fixed, sheet } }: Props) {
  const t = useTranslations("runSheet")
  return (
    <PartDialog about={t("awards")} action={action} fixed={{ ...fixed, edit: "awards" }}>
      <TextAreaField
        name="lines"
        rows={14}
        label={t("awards")}
        hint={t("awardsHint")}
        defaultValue={sheet.awards
          .map(({ recipient, award, presenter }) => `${recipient}\t${award}\t${presenter}`)
          .join("\n")}
      />
    </PartDialog>
  )
}
