"use client"

import { useTranslations } from "next-intl"
import { type KeyboardEvent, useRef, useState } from "react"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { useAssembly } from "@/components/core/events/assembly"
import { FieldChoices, isChosen } from "@/components/core/people-form/field-choices"
import { findDoubtfulPhone } from "@/components/core/people-form/phone-field"
import { useToast } from "@/components/ui/toasts"
import { fieldLabel } from "@/lib/core/people/rules/field-label"
import { readTyped, typedOf } from "@/lib/core/people/rules/typed-value"
import {
  type GroupRow,
  groupKindOf,
  inputOf,
  type ParticipantPatch,
  participantPatch,
  type RosterRow,
} from "@/lib/core/people/schema"
import { type FieldName, fieldOf } from "@/lib/core/people/schema/fields"

type Props = {
  row: RosterRow
  field: FieldName
  groups: readonly GroupRow[]
  /** `patch` null: nothing changed. */
  onDone: (patch: ParticipantPatch | null, move: "stay" | "down") => void
}

/** An edited cell: Enter saves and moves down, leaving the cell saves, Escape cancels. */
export function CellEditor({ row, field, groups, onDone }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const tell = useToast()
  const before = String(typedOf(field, row))
  const [text, setText] = useState(before)
  const [wrong, setWrong] = useState(false)
  // Moving to another cell also triggers a blur, which must not save again.
  const ended = useRef(false)
  const end = (patch: ParticipantPatch | null, move: "stay" | "down") => {
    if (ended.current) return
    ended.current = true
    onDone(patch, move)
  }
  const finish = (move: "stay" | "down") => {
    if (text === before) return end(null, move)
    const parsed = participantPatch.safeParse({ [inputOf(field)]: readTyped(field, text) })
    if (!parsed.success) return setWrong(true)
    if (field === "phone" && !ended.current)
      void findDoubtfulPhone(text).then((phone) => phone && tell(t("phoneDoubtful", { phone }), "refused"))
    end(parsed.data, move)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation()
    if (event.key === "Escape") end(null, "stay")
    else if (event.key === "Enter") {
      event.preventDefault()
      finish("down")
    }
  }
  const common = {
    "aria-label": t("table.editCell", { name: row.displayName, field: fieldLabel(field, assembly, t) }),
    "aria-invalid": wrong || undefined,
    value: text,
    onKeyDown,
    onBlur: () => (wrong ? end(null, "stay") : finish("stay")),
    autoFocus: true,
    className:
      "w-full min-w-20 rounded-sm border border-blue bg-white px-1 py-0.5 text-[14px] aria-[invalid=true]:border-seal",
  }
  if (field === "unit")
    return (
      // biome-ignore lint/a11y/noStaticElementInteractions: it only hears what the picker inside leaves
      <div
        className="min-w-64"
        onKeyDown={(event) => {
          event.stopPropagation()
          if (event.key === "Escape") end(null, "stay")
          else if (event.key === "Enter") end(null, "down")
        }}
        onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || end(null, "stay")}
      >
        <UnitPicker
          label={common["aria-label"]}
          hideLabel
          autoFocus
          value={before}
          onChange={(unit) => end(unit === before ? null : { unit }, unit === "" ? "stay" : "down")}
        />
      </div>
    )
  if (isChosen(field, assembly)) {
    const kind = groupKindOf(row.category)
    const usual = groups.filter((group) => group.kind === kind || group.id === row.groupId)
    return (
      <select {...common} onChange={(event) => setText(event.target.value)}>
        <FieldChoices field={field} value={text} groups={usual} />
      </select>
    )
  }
  return (
    <input
      {...common}
      onFocus={(event) => event.target.select()}
      inputMode={fieldOf(field).kind === "number" ? "numeric" : fieldOf(field).keyboard}
      onChange={(event) => {
        setText(event.target.value)
        setWrong(false)
      }}
    />
  )
}
