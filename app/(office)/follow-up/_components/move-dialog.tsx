"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import type { z } from "zod"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { DayField } from "@/components/ui/when-field"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import type { OwnDays } from "@/lib/core/office/schema"
import { dueText } from "@/lib/follow-up/follow-up/rules/words"
import { ITEM_LIMITS, type moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import type { Item, MoveKind } from "@/lib/follow-up/follow-up/schema/item"
import type { Editing } from "@/lib/kernel/editing"
import { moveItemAction } from "../actions"
import { DueField, EvidenceFields, PersonOrName, UnitField } from "./fields"

type MoveContext = {
  readonly item: Item
  /** How many steps the page shows. */
  readonly seen: number
  readonly today: string
  readonly ownDays: OwnDays
  readonly units: readonly Candidate[]
  readonly isSupervisor: boolean
}
type Props = MoveContext & { kind: MoveKind; primary: boolean }

function MoveFields({ kind, item, today, ownDays, units }: Props) {
  const t = useTranslations("followUp")
  const context = { saidOn: today, ownDays }
  const isAsked = item.askedDue !== null
  if (kind === "accept")
    return <TextField name="ownerName" label={t("fields.owner")} maxLength={ITEM_LIMITS.name} required />
  const isOptional = kind === "close" || kind === "urge" || kind === "handOver" || (kind === "extend" && isAsked)
  return (
    <>
      {kind === "assist" ? (
        <SelectField name="helperId" label={t("fields.helpers")}>
          {namedOptions(item.helpers)}
        </SelectField>
      ) : null}
      {kind === "handOver" ? (
        <>
          <UnitField units={units} given={item.unit} />
          <PersonOrName part="owner" />
        </>
      ) : null}
      {kind === "askExtension" || kind === "extend" ? (
        <DueField
          label={t("fields.newDue")}
          hint={
            kind === "extend" && item.askedDue
              ? t("form.asAsked", { day: item.askedDue })
              : t("form.extendHint", { day: item.due })
          }
          required={!isOptional}
          context={{ ...context, from: item.due }}
        />
      ) : null}
      <TextAreaField name="text" label={t(`texts.${kind}`)} maxLength={ITEM_LIMITS.text} required={!isOptional} />
      {kind === "done" ? (
        <TextAreaField
          name="reply"
          label={t("fields.reply")}
          hint={t("form.replyHint")}
          maxLength={ITEM_LIMITS.text}
          required
        />
      ) : null}
      {kind === "progress" || kind === "assist" || kind === "done" ? <EvidenceFields /> : null}
      {kind === "done" ? (
        <DayField name="day" label={t("fields.doneOn")} defaultValue={today} max={today} required />
      ) : null}
      {kind === "extend" ? (
        <TextField
          name="approver"
          label={t("fields.approver")}
          hint={t("form.approverHint")}
          maxLength={ITEM_LIMITS.name}
        />
      ) : null}
      {kind === "close" || kind === "lookAgain" ? (
        <DueField label={t("fields.lookAgainOn")} hint={t("form.lookAgainHint")} context={context} />
      ) : null}
      {kind === "reopen" ? (
        <DueField
          label={t("fields.newDue")}
          hint={t("form.reopenHint", { day: dueText(item.due, t) })}
          context={context}
        />
      ) : null}
    </>
  )
}

/** The button of one step, with the form that it needs. */
export function MoveDialog(props: Props) {
  const { kind, item, seen, primary, isSupervisor } = props
  const t = useTranslations("followUp")
  const [stepId, setStepId] = useState(() => crypto.randomUUID())
  const label = t(kind === "extend" && item.askedDue ? "moves.grant" : `moves.${kind}`)
  const common = {
    label,
    tone: primary ? "primary" : "plain",
    done: t("saved"),
    onDone: () => setStepId(crypto.randomUUID()),
  } as const
  const fixed = { itemId: item.id, kind, stepId, seen }
  if (kind === "accept" && item.owner !== "") return <ActionButton {...common} action={moveItemAction} input={fixed} />
  const action = ({ ownerIds, ...fields }: z.input<typeof moveInput> & { ownerIds?: string[] }, editing?: Editing) =>
    moveItemAction({ ...fields, ownerId: ownerIds?.[0] }, editing)
  return (
    <FormDialog
      {...common}
      lead={kind === "done" && isSupervisor ? t("form.doneBySupervisor") : item.title}
      submit={label}
      action={action}
      fixed={fixed}
    >
      <MoveFields {...props} />
    </FormDialog>
  )
}
