"use client"

import { useTranslations } from "next-intl"
import { SelectField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { STEP } from "@/lib/cars/cars/rules/timing"
import { type Hand, restingHand, type Subject } from "./hand"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"

/** So many steps before and after its time are offered. */
const STEPS = 48

/** Vehicle, time and driver of a trip or a ride as lists, for those who do not drag. `at`: its time as it stands. */
export function HandFields({ desk, subject, at }: { desk: Desk; subject: Subject; at: number }) {
  const t = useTranslations("cars")
  const { plan } = desk.board
  const words = useBoardWords(desk.board)
  const hand = desk.hand ?? restingHand(plan, subject)
  const put = (change: Partial<Hand>): void => desk.choose(subject, { ...hand, ...change })
  const shifts = new Set([...Array.from({ length: 2 * STEPS + 1 }, (_, step) => (step - STEPS) * STEP), hand.minutes])
  return (
    <FieldGroup least={85}>
      <SelectField
        label={t("board.vehicle")}
        value={hand.vehicleId}
        onChange={({ target }) => put({ vehicleId: target.value })}
      >
        {hand.vehicleId === "" ? <option value="">{t("board.choose")}</option> : null}
        {namedOptions(plan.vehicles.filter(({ id, retired }) => !retired || id === hand.vehicleId))}
      </SelectField>
      <SelectField
        label={t("board.pickUp")}
        value={hand.minutes}
        onChange={({ target }) => put({ minutes: Number(target.value) })}
      >
        {[...shifts].map((minutes) => (
          <option key={minutes} value={minutes}>
            {words.time(at + minutes)}
          </option>
        ))}
      </SelectField>
      <SelectField
        label={t("board.driver")}
        value={hand.driverId ?? ""}
        onChange={({ target }) => put({ driverId: target.value })}
      >
        <option value="">{t("board.anyDriver")}</option>
        {namedOptions(plan.drivers.filter(({ retired }) => !retired))}
      </SelectField>
    </FieldGroup>
  )
}
