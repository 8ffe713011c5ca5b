"use client"
import { useTranslations } from "next-intl"
import { type ReactNode, useId } from "react"
import { Picker } from "@/components/core/directory/picker"
import { peopleOfEvent } from "@/components/core/directory/use-candidates"
import { CheckField, TextAreaField, TextField } from "@/components/ui/field"
import { rosterOfPeople } from "@/lib/core/meetings/rules/form-scopes"
import { readSpeakers } from "@/lib/core/meetings/rules/link-people"
import { billingOf } from "@/lib/core/meetings/rules/session-people"
import { trackColours } from "@/lib/core/meetings/rules/tracks"
import { LONGEST_DESCRIPTION, LONGEST_TRACK } from "@/lib/core/meetings/schema"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import type { Scene } from "../scene"
import type { Picked } from "./single-people"
import type { MeetingDraft } from "./use-meeting-form"

type Props = { scene: Scene; form: MeetingDraft }

const ROLES = { SPEAKER: { role: "SPEAK" }, MODERATOR: { role: "CHAIR", moderator: true } } as const

/** True for those who have a field of their own here. */
export const isBilled = (pick: Picked): boolean => pick.role === "SPEAK" || billingOf(pick) === "MODERATOR"

/** What a programme says of a session: its speakers, moderators, track and description. */
export function ProgrammeFields({ scene, form }: Props): ReactNode {
  const t = useTranslations("schedule.form")
  const tracksId = useId()
  const { fields, put, bad } = form
  return (
    <>
      <BilledField scene={scene} form={form} billing="SPEAKER" label={t("speakers")} hint={t("speakersHint")} />
      <BilledField scene={scene} form={form} billing="MODERATOR" label={t("moderators")} />
      {form.newPeople.length > 0 ? (
        <div className="sm:col-span-6">
          <CheckField
            label={t("newPeopleAttend", { count: form.newPeople.length })}
            checked={form.newPeopleAttend}
            onChange={({ target }) => form.setNewPeopleAttend(target.checked)}
          />
        </div>
      ) : null}
      <TextField
        className="sm:col-span-2"
        label={t("track")}
        hint={t("trackHint")}
        value={fields.track}
        list={tracksId}
        maxLength={LONGEST_TRACK}
        onChange={put("track")}
      />
      <datalist id={tracksId}>
        {[...trackColours(scene.plan.meetings).keys()].map((track) => (
          <option key={track} value={track} />
        ))}
      </datalist>
      <TextAreaField
        className="sm:col-span-4"
        label={t("description")}
        rows={2}
        value={fields.description}
        maxLength={LONGEST_DESCRIPTION}
        onChange={put("description")}
        error={bad("description")}
      />
    </>
  )
}

type BilledProps = Props & { billing: keyof typeof ROLES; label: string; hint?: string }

function BilledField({ scene, form, billing, label, hint }: BilledProps): ReactNode {
  const { people, newPeople } = form
  const isOwn = (pick: Picked): boolean => billingOf(pick) === billing
  const listed = people.filter(isOwn).map(({ participationId: id }) => {
    const { name = "", unit = "" } = scene.plan.participants.find((person) => person.id === id) ?? {}
    return { id, name, unit }
  })
  const typed = newPeople.filter((person) => person.billing === billing).map(({ name }) => ({ id: "", name }))
  function choose(chosen: readonly Candidate[]): void {
    const names = chosen.filter(({ id }) => id === "").map(({ name }) => name)
    const read = names
      .filter((name) => typed.every((known) => known.name !== name))
      .map((text) => readSpeakers(text, rosterOfPeople(scene.plan.participants)))
    const ids = new Set([...chosen.map(({ id }) => id).filter(Boolean), ...read.flatMap((part) => part.ids)])
    form.setPeople([
      ...people.filter((pick) => !isOwn(pick)),
      ...Array.from(ids, (participationId) => ({ ...ROLES[billing], participationId, optional: false })),
    ])
    form.setNewPeople([
      ...newPeople.filter((person) => person.billing !== billing || names.includes(person.name)),
      ...read.flatMap(({ added }) => added.map((person) => ({ ...person, billing }))),
    ])
  }
  return (
    <Picker
      className="sm:col-span-3"
      many
      newName=""
      takesNew
      takesTyped
      {...{ label, hint }}
      from={peopleOfEvent(scene.eventId)}
      value={[...listed, ...typed]}
      onChange={choose}
    />
  )
}

/** Whether seats are assigned. Nobody can be given a seat at a session that is open to all. */
export function SeatingField({ scene, form }: Props): ReactNode {
  const t = useTranslations("schedule.form")
  const { fields, people } = form
  if (scene.hasOpenSessions && fields.scopeText.trim() === "" && people.every(({ role }) => role !== "ATTEND"))
    return null
  return (
    <div className="sm:col-span-6">
      <CheckField
        label={t("assignedSeats")}
        checked={!fields.freeSeating}
        onChange={({ target }) => form.set({ freeSeating: !target.checked })}
      />
    </div>
  )
}

/** Whether notices give this session as the event's start. */
export function OpeningField({ form }: Pick<Props, "form">): ReactNode {
  const t = useTranslations("schedule.form")
  return (
    <div className="sm:col-span-6">
      <CheckField
        label={t("opensEvent")}
        checked={form.fields.opensEvent}
        onChange={({ target }) => form.set({ opensEvent: target.checked })}
      />
      {form.fields.opensEvent ? <p className="m-0 text-ink-2 text-sm">{t("opensEventHint")}</p> : null}
    </div>
  )
}
