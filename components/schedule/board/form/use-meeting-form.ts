"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { useAction } from "@/components/ui/use-action"
import { pickedOf, rosterOfPeople, scopesNotInWords } from "@/lib/core/meetings/rules/form-scopes"
import { sameItem } from "@/lib/core/meetings/rules/scope-words"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isSame } from "@/lib/kernel/same"
import type { Placement } from "../board-geometry"
import { lateChangeAddress } from "../late-change-address"
import type { Scene } from "../scene"
import type { ScheduleActions } from "../types"
import { arrangingOf } from "./arranging"
import { askOfFields, fieldsOf, type MeetingFields, pickPlaceFields, readPlacement } from "./fields"
import type { Picked } from "./single-people"

/** The address of the late change, if the form gives a published meeting another time or room. */
function findPreview(scene: Scene, meeting: MeetingPlan | null, fields: MeetingFields): string | null {
  if (!scene.offersPreview || !meeting || meeting.cancelled) return null
  const spot = readPlacement(meeting.id, fields, scene.plan.zone)
  if (!spot || scene.judgement.touches({ meeting, grip: "move", by: "keys", spot }).published === 0) return null
  return lateChangeAddress(meeting, spot, true, scene.plan.zone)
}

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
  const [fields, setFields] = useState(() => fieldsOf(meeting, place, today.iso, plan.zone))
  // People named in the scope's text are left out. These were added one by one, or by an imported programme.
  const assembly = useAssembly()
  const [people, setPeople] = useState<Picked[]>(() => pickedOf(meeting, rosterOfPeople(plan.participants, assembly)))
  const [brought, setBrought] = useState(() => scopesNotInWords(meeting, rosterOfPeople(plan.participants, assembly)))
  const [arranging, setArranging] = useState(() => arrangingOf(meeting, plan.meetings))
  const creation = useAction(actions.create, { done: t("form.created"), onDone: onSaved })
  const change = useAction(actions.update, { done: t("form.saved"), onDone: onSaved })
  const otherEdits = useAction(actions.update, { done: t("form.othersSaved") })
  const refusal = creation.refusal ?? change.refusal ?? otherEdits.refusal
  const without = scopesNotInWords(meeting, rosterOfPeople(plan.participants, assembly))
    .filter((item) => !brought.some((other) => sameItem(other, item)))
    .map(({ role, kind, ref }) => ({ role, kind, ref }))
  const toInput = (values: MeetingFields) => ({ eventId, ...askOfFields(values), ...arranging, people, without })
  const [initial] = useState(() => ({ place: pickPlaceFields(fields), input: toInput(fields) }))
  const address = isSame(pickPlaceFields(fields), initial.place) ? null : findPreview(scene, meeting, fields)

  // The late change makes the move itself, so the other edits are saved with the stored time and room.
  const preview = async (): Promise<void> => {
    if (!meeting || !address) return
    if (!isSame(toInput({ ...fields, ...initial.place }), initial.input)) {
      const input = toInput({ ...fields, ...pickPlaceFields(fieldsOf(meeting, null, today.iso, plan.zone)) })
      const saved = await otherEdits.run({ ...input, meetingId: meeting.id, revision: meeting.revision })
      if (!saved?.ok) return
    }
    onSaved()
    router.push(address)
  }

  return {
    fields,
    set: (part: Partial<MeetingFields>) => setFields((before) => ({ ...before, ...part })),
    /** Returns the change handler of a field. */
    put: (key: keyof MeetingFields) => (event: { target: { value: string } }) =>
      setFields((before) => ({ ...before, [key]: event.target.value })),
    /** The error text of a field that the server refused. */
    bad: (key: keyof MeetingFields) =>
      refusal?.code === "bad_input" && Array.isArray(refusal.fields) && refusal.fields.includes(key)
        ? t("form.bad")
        : undefined,
    people,
    setPeople,
    brought,
    setBrought,
    /** Existing items to remove. */
    without,
    arranging,
    setArranging,
    busy: creation.busy || change.busy || otherEdits.busy,
    /** Opens the move as a late change. Null when only the draft can take the edit. */
    preview: address ? preview : null,
    save: () => {
      const input = toInput(fields)
      return meeting ? change.run({ ...input, meetingId: meeting.id, revision: meeting.revision }) : creation.run(input)
    },
  }
}
export type MeetingDraft = ReturnType<typeof useMeetingForm>
