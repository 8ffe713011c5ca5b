"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { useAction } from "@/components/ui/use-action"
import { pickedOf, rosterOfPeople, scopesNotInWords } from "@/lib/core/meetings/rules/form-scopes"
import { sameItem } from "@/lib/core/meetings/rules/scope-words"
import type { CreateMeeting, MeetingPlan } from "@/lib/core/meetings/schema"
import type { Placement } from "../board-geometry"
import type { Scene } from "../scene"
import type { ScheduleActions } from "../types"
import { arrangingOf } from "./arranging"
import { askOfFields, fieldsOf, type MeetingFields, withProposals } from "./fields"
import type { Picked } from "./single-people"

/** A speaker or moderator who is not on the list yet. */
type NewPerson = NonNullable<CreateMeeting["newPeople"]>[number]

/** The state of a meeting's form, and saving. */
export function useMeetingForm(
  scene: Scene,
  meeting: MeetingPlan | null,
  place: Omit<Placement, "meetingId"> | null,
  actions: ScheduleActions,
  onSaved: () => void,
) {
  const { eventId, plan, today } = scene
  const router = useRouter()
  const t = useTranslations("schedule")
  const [initial] = useState(() => fieldsOf(meeting, place, today.iso, plan.zone))
  const [typed, setTyped] = useState<Partial<MeetingFields>>({})
  const set = (part: Partial<MeetingFields>): void => setTyped((before) => ({ ...before, ...part }))
  const assembly = useAssembly()
  const entered = { ...initial, ...typed }
  const fields = meeting ? entered : withProposals(entered, new Set(Object.keys(typed)), assembly)
  const [newPeople, setNewPeople] = useState<NewPerson[]>([])
  const [newPeopleAttend, setNewPeopleAttend] = useState(false)
  // People named in the scope's text are left out. These were added one by one, or by an imported programme.
  const [people, setPeople] = useState<Picked[]>(() => pickedOf(meeting, rosterOfPeople(plan.participants, assembly)))
  const [brought, setBrought] = useState(() => scopesNotInWords(meeting, rosterOfPeople(plan.participants, assembly)))
  const [arranging, setArranging] = useState(() => arrangingOf(meeting, plan.meetings))
  const creation = useAction(actions.create, { done: t("form.created"), onDone: onSaved })
  const change = useAction(actions.update, { done: t("form.saved"), onDone: onSaved })
  const refusal = creation.refusal ?? change.refusal
  const without = scopesNotInWords(meeting, rosterOfPeople(plan.participants, assembly))
    .filter((item) => !brought.some((other) => sameItem(other, item)))
    .map(({ role, kind, ref }) => ({ role, kind, ref }))
  const toInput = (values: MeetingFields) => ({
    eventId,
    ...askOfFields(values),
    ...arranging,
    people,
    newPeople,
    newPeopleAttend,
    without,
  })
  const save = () => {
    const input = toInput(fields)
    return meeting ? change.run({ ...input, meetingId: meeting.id, revision: meeting.revision }) : creation.run(input)
  }
  const preview = async (): Promise<void> => {
    if ((await save())?.ok) router.push(`/events/${eventId}/publish${meeting ? `?only=${meeting.id}` : ""}`)
  }

  return {
    fields,
    set,
    /** Returns the change handler of a field. */
    put: (key: keyof MeetingFields) => (event: { target: { value: string } }) => set({ [key]: event.target.value }),
    /** The error text of a field that the server refused. */
    bad: (key: keyof MeetingFields) =>
      refusal?.code === "bad_input" && Array.isArray(refusal.fields) && refusal.fields.includes(key)
        ? t("form.bad")
        : undefined,
    people,
    setPeople,
    newPeople,
    setNewPeople,
    newPeopleAttend,
    setNewPeopleAttend,
    brought,
    setBrought,
    /** Existing items to remove. */
    without,
    arranging,
    setArranging,
    busy: creation.busy || change.busy,
    /** Saves, and opens the review. Null before the event is published. */
    preview: scene.offersPreview ? preview : null,
    save,
  }
}
export type MeetingDraft = ReturnType<typeof useMeetingForm>
