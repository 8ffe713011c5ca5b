"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { RemarksField } from "@/components/core/meetings/remarks-field"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField, TextField } from "@/components/ui/field"
import { MoreFields } from "@/components/ui/more-fields"
import { offeredKinds } from "@/lib/core/meetings/rules/offered-kinds"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Placement } from "../board-geometry"
import type { Scene } from "../scene"
import type { ScheduleActions } from "../types"
import { ArrangingFields } from "./arranging-fields"
import { MorePlaceFields, PlaceFields } from "./place-fields"
import { isBilled, OpeningField, ProgrammeFields, SeatingField } from "./programme-fields"
import { SinglePeople } from "./single-people"
import { type MeetingDraft, useMeetingForm } from "./use-meeting-form"

/** The form with all data of a meeting. */
export function MeetingForm({
  scene,
  meeting,
  place = null,
  actions,
  onClose,
}: {
  scene: Scene
  meeting: MeetingPlan | null
  /** The initial time and place of a new meeting. */
  place?: Omit<Placement, "meetingId"> | null
  actions: ScheduleActions
  onClose: () => void
}) {
  const t = useTranslations("schedule")
  const assembly = useAssembly()
  const form = useMeetingForm(scene, meeting, place, actions, onClose)
  const { fields, put, bad } = form
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={meeting ? t("form.edit") : t("form.new")}
      footer={
        <>
          <Button onClick={onClose}>{t("form.cancel")}</Button>
          <Button
            tone={form.preview ? undefined : "primary"}
            busy={form.busy}
            disabled={!fields.title.trim()}
            onClick={form.save}
          >
            {t("form.save")}
          </Button>
          {form.preview ? (
            <Button tone="primary" busy={form.busy} disabled={!fields.title.trim()} onClick={form.preview}>
              {t("move.preview")}
            </Button>
          ) : null}
        </>
      }
    >
      <div className="grid gap-3 sm:grid-cols-6">
        <TextField
          className="sm:col-span-4"
          label={t("form.title")}
          value={fields.title}
          required
          maxLength={200}
          onChange={put("title")}
          error={bad("title")}
        />

        <SelectField className="sm:col-span-2" label={t("form.kind")} value={fields.kind} onChange={put("kind")}>
          {[...new Set([...offeredKinds(assembly), fields.kind])].map((kind) => (
            <option key={kind} value={kind}>
              {scene.kindLabels[kind] ?? kind}
            </option>
          ))}
        </SelectField>
        <PlaceFields scene={scene} meeting={meeting} form={form} />
        {scene.hasOpenSessions ? <ProgrammeFields scene={scene} form={form} /> : null}
        <TextField
          className="sm:col-span-6"
          label={t("form.scope")}
          hint={t(scene.hasOpenSessions ? "form.openHint" : "form.scopeHint")}
          value={fields.scopeText}
          maxLength={500}
          onChange={put("scopeText")}
        />
        <SeatingField scene={scene} form={form} />
        <MoreFields>
          <div className="grid gap-3 sm:grid-cols-6">
            {scene.hasOpenSessions ? null : <ProgrammeFields scene={scene} form={form} />}
            <TextField
              className="sm:col-span-6"
              label={t("form.chair")}
              hint={t("form.chairHint", { assembly })}
              value={fields.chairText}
              maxLength={200}
              onChange={put("chairText")}
            />
            <OpeningField form={form} />
            <MorePlaceFields scene={scene} form={form} />
            <SinglePeople
              eventId={scene.eventId}
              people={scene.plan.participants}
              picked={form.people.filter((pick) => !isBilled(pick))}
              onChange={(picked) => form.setPeople([...form.people.filter(isBilled), ...picked])}
              brought={form.brought}
              onBrought={form.setBrought}
            />
            <NoteFields meetings={scene.plan.meetings} meeting={meeting} form={form} />
            <ArrangingFields scene={scene} meeting={meeting} value={form.arranging} onChange={form.setArranging} />
          </div>
        </MoreFields>
      </div>
      {form.preview ? <p className="mt-3 mb-0 text-ink-2 text-sm">{t("form.draftOnly")}</p> : null}
    </Dialog>
  )
}

/** Code, parent, dress and remarks. */
function NoteFields({
  meetings,
  meeting,
  form,
}: {
  meetings: readonly MeetingPlan[]
  meeting: MeetingPlan | null
  form: MeetingDraft
}) {
  const t = useTranslations("schedule.form")
  const { fields, put } = form
  return (
    <>
      <TextField label={t("code")} value={fields.code} maxLength={40} onChange={put("code")} />
      <SelectField className="sm:col-span-3" label={t("parent")} value={fields.parentId} onChange={put("parentId")}>
        <option value="">{t("noParent")}</option>
        {meetings
          .filter((parent) => parent.id !== meeting?.id)
          .map((parent) => (
            <option key={parent.id} value={parent.id}>
              {[parent.code, parent.title].filter(Boolean).join(" ")}
            </option>
          ))}
      </SelectField>
      <TextField
        className="sm:col-span-2"
        label={t("dress")}
        value={fields.dress}
        maxLength={200}
        onChange={put("dress")}
      />
      <RemarksField className="sm:col-span-6" label={t("note")} value={fields} maxLength={2000} onChange={form.set} />
    </>
  )
}
