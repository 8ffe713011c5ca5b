"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayField, TimeField } from "@/components/ui/when-field"
import { clockText } from "@/lib/kernel/day-minutes"
import {
  REPEATS,
  ROUND_KINDS,
  ROUND_SCOPES,
  type Round,
  type RoundKind,
  USUAL_ROUND,
} from "@/lib/veterans/schema/round"
import { TEXT_LIMITS } from "@/lib/veterans/schema/veteran"
import { deleteRoundAction, saveRoundAction } from "../actions"
import { PlaceList } from "./parts"

type Props = { round?: Round; places: readonly string[] }

function RoundFields({ round, places }: Props) {
  const t = useTranslations("veterans")
  const [kind, setKind] = useState<RoundKind>(round?.kind ?? "festival")
  const given = round
    ? { ...round, start: clockText(round.startMinute), end: clockText(round.endMinute) }
    : USUAL_ROUND[kind]
  const checkUp = String(kind === "checkUp")
  return (
    <>
      <FieldGroup least={200}>
        <SelectField
          name="kind"
          label={t("round.kind")}
          value={kind}
          onChange={({ target }) => setKind(ROUND_KINDS.find((known) => known === target.value) ?? kind)}
        >
          {optionsFor(round ? [round.kind] : ROUND_KINDS, (choice) => t(`kinds.${choice}`))}
        </SelectField>
        <TextField name="title" label={t("round.name")} defaultValue={round?.title} maxLength={60} required />
        <DayField
          name="fromDay"
          endField="untilDay"
          label={t("round.fromDay")}
          defaultValue={round?.fromDay}
          required
        />
        <DayField name="untilDay" label={t("round.untilDay")} defaultValue={round?.untilDay} required />
      </FieldGroup>
      <FieldGroup key={kind} least={200}>
        <SelectField name="scope" label={t("round.scope")} defaultValue={given.scope}>
          {optionsFor(ROUND_SCOPES, (scope) => t(`scopes.${scope}`))}
        </SelectField>
        <SelectField name="repeat" label={t("round.repeat")} defaultValue={given.repeat}>
          {optionsFor(REPEATS, (repeat) => t(`repeats.${repeat}`))}
        </SelectField>
        <TimeField
          name="start"
          endField="end"
          label={t("round.start", { checkUp })}
          defaultValue={given.start}
          required
        />
        <TimeField name="end" label={t("round.end", { checkUp })} defaultValue={given.end} required />
        <TextField
          name="stopMinutes"
          type="number"
          min={1}
          max={480}
          label={t("round.stopMinutes", { checkUp })}
          defaultValue={given.stopMinutes}
          required
        />
        {kind === "checkUp" ? (
          <TextField
            name="destination"
            label={t("round.destination")}
            defaultValue={round?.destination}
            maxLength={TEXT_LIMITS.area}
            list="round-places"
            required
          />
        ) : null}
      </FieldGroup>
      <PlaceList id="round-places" places={places} />
      <MoreFields label={t("round.moreFields")} defaultOpen={Boolean(round?.bring || round?.everyDay)}>
        <TextField name="bring" label={t("round.bring")} defaultValue={round?.bring} maxLength={TEXT_LIMITS.bring} />
        <CheckField name="everyDay" label={t("round.everyDay")} defaultChecked={round?.everyDay} />
      </MoreFields>
    </>
  )
}

/** Makes a round and opens it, or changes one. */
export function RoundDialog({ round, places }: Props) {
  const t = useTranslations("veterans")
  const router = useRouter()
  return (
    <FormDialog
      tone={round ? "plain" : "primary"}
      label={t(round ? "round.change" : "round.add")}
      submit={t("save")}
      action={saveRoundAction}
      fixed={{ roundId: round?.id, revision: round?.revision }}
      onDone={({ roundId }) => (round ? undefined : router.push(`/veterans/rounds/${roundId}`))}
    >
      <RoundFields round={round} places={places} />
    </FormDialog>
  )
}

export function DeleteRoundDialog({ roundId }: { roundId: string }) {
  const t = useTranslations("veterans")
  const router = useRouter()
  return (
    <FormDialog
      tone="danger"
      label={t("round.delete")}
      lead={t("round.deleteLead")}
      submit={t("delete")}
      action={deleteRoundAction}
      fixed={{ roundId }}
      onDone={() => router.push("/veterans/rounds")}
    />
  )
}
