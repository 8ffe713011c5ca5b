"use client"

import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { DayField, TimeField } from "@/components/ui/when-field"
import { clockText } from "@/lib/kernel/day-minutes"
import { likelyDayOf } from "@/lib/veterans/rules/days"
import { LONGEST_NOTE, type Way } from "@/lib/veterans/schema/phone"
import type { Stop } from "@/lib/veterans/schema/round"
import { TEXT_LIMITS } from "@/lib/veterans/schema/veteran"
import { WishDialog } from "../../_components/wish-dialog"
import { arrangeRoundStopAction, changeRoundWayAction, markRoundStopAction } from "../../actions"

/** `firstDay`, `firstMinute`: what is proposed for a stop that has no day yet. `minute`: the time now. */
type Plan = {
  roundId: string
  checkUp: boolean
  today: string
  wishDue: string
  firstDay: string
  firstMinute: number
  minute: number
  teams: readonly { id: string; name: string; leader: { personId: string; name: string } | null }[]
}

export type StopProps = { plan: Plan; name: string; stop: Stop; way: Way | null }
export type Asking = "report" | "arrange" | "backTime" | "wish"

/** The dialog that a row has opened: another result, a move, the time of the way home, or a wish. */
export function StopDialog({
  plan,
  name,
  stop,
  way,
  asking,
  onClose,
}: StopProps & { asking: Asking; onClose: () => void }) {
  const t = useTranslations("veterans")
  const { roundId, teams, today } = plan
  const { personId, result: was } = stop
  const checkUp = String(plan.checkUp)
  const key = { roundId, personId }
  const common = { about: name, submit: t("save"), onClose }
  if (asking === "backTime")
    return (
      <FormDialog
        {...common}
        label={t("way.otherTime")}
        done={t("saved")}
        action={changeRoundWayAction}
        fixed={{ ...key, day: stop.day, change: "longer" }}
      >
        <TimeField name="time" label={t("way.backTime")} defaultValue={clockText(way?.backMinute ?? plan.minute)} />
      </FormDialog>
    )
  if (asking === "report")
    return (
      <FormDialog {...common} label={t("stop.report")} action={markRoundStopAction} fixed={{ ...key, was }}>
        <SelectField name="result" label={t("stop.result")} defaultValue={was || "declined"}>
          <option value="declined">{t("states.declined")}</option>
          <option value="notMet">{t(plan.checkUp ? "why.notToday" : "why.notMet")}</option>
          <option value="visited">{t("states.visited", { checkUp })}</option>
          <option value="">{t("stop.noResult")}</option>
        </SelectField>
        <DayField name="day" label={t("stop.visitedOn", { checkUp })} defaultValue={likelyDayOf(stop, today)} />
        <TextField
          name="note"
          label={t("stop.reason")}
          hint={t("stop.reasonHint")}
          defaultValue={stop.note}
          maxLength={LONGEST_NOTE}
        />
      </FormDialog>
    )
  if (asking === "arrange")
    return (
      <FormDialog {...common} label={t("stop.arrange")} done={t("saved")} action={arrangeRoundStopAction} fixed={key}>
        <FieldGroup>
          <SelectField name="teamId" label={t("team.title")} defaultValue={stop.teamId ?? teams[0]?.id}>
            {namedOptions(teams)}
            <option value="">{t("stop.noTeam")}</option>
          </SelectField>
          <DayField
            name="day"
            label={t("stop.day")}
            defaultValue={stop.day && (stop.day >= today || was === "visited") ? stop.day : plan.firstDay}
          />
          {plan.checkUp ? (
            <TimeField
              name="time"
              label={t("stop.arrival")}
              defaultValue={clockText(stop.minute ?? plan.firstMinute)}
            />
          ) : (
            <TextField name="number" type="number" min={1} label={t("stop.number")} hint={t("stop.numberHint")} />
          )}
        </FieldGroup>
        <TextField
          name="address"
          label={t("stop.address")}
          hint={t("stop.addressHint")}
          defaultValue={stop.address}
          maxLength={TEXT_LIMITS.address}
        />
      </FormDialog>
    )
  return (
    <WishDialog
      onClose={onClose}
      veteran={{ personId, name }}
      dueDay={plan.wishDue}
      roundId={roundId}
      owner={teams.find(({ id }) => id === stop.teamId)?.leader}
    />
  )
}
