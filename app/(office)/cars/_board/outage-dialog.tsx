"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, useEffect, useEffectEvent, useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { forgetTypedWork } from "@/components/ui/typed-work"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import { DayField, TimeField } from "@/components/ui/when-field"
import { strandedBy, unknownWaysOn, withOutage, withStandIns } from "@/lib/cars/cars/rules/breakdown"
import { keyOf } from "@/lib/cars/cars/rules/rides"
import { driveIn, placeName } from "@/lib/cars/cars/rules/roads"
import type { Outage, RideKey } from "@/lib/cars/cars/schema/trip"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf, timeOf } from "@/lib/kernel/zoned"
import { DriveFields } from "../_components/drive-fields"
import { saveDistanceAction } from "../actions"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"

/** Days. A vehicle that is out for longer is retired. */
const LONGEST = 366

/** Shows what an outage touches, and begins the search for other cars. */
export function proposeOutage(desk: Desk, outage: Outage, placeId?: string, notAboard?: readonly RideKey[]): void {
  const { plan } = desk.board
  desk.propose("outage", withStandIns(plan, withOutage(plan, outage, placeId, notAboard)))
}

type Props = { desk: Desk; given?: Outage; onClose: () => void }

/** `left`: the keys of the rides whose riders have not got in. */
type AboardProps = { desk: Desk; outage: Outage; left: readonly string[]; onLeft: (keys: string[]) => void }

/** Asks who is aboard, and where they are. A place that the driver's report names is chosen already. */
function AboardFields({ desk, outage, left, onLeft }: AboardProps) {
  const t = useTranslations("cars")
  const list = useList()
  const { plan } = desk.board
  const words = useBoardWords(desk.board)
  const stranded = strandedBy(plan, outage)
  const aboard = stranded.filter((ride) => !left.includes(keyOf(ride)))
  const places = plan.places
    .filter(({ id }) => driveIn(plan, plan.rule.baseId, id))
    .sort((a, b) => a.name.localeCompare(b.name, "zh-CN"))
  const named = places.filter(({ name }) => outage.reason.includes(name))
  const [placeId, setPlaceId] = useState(named.length === 1 ? (named[0]?.id ?? "") : "")
  return (
    <>
      {stranded.map((ride) => (
        <CheckField
          key={keyOf(ride)}
          label={t("outage.aboard", { who: words.who(ride.requestId) })}
          checked={!left.includes(keyOf(ride))}
          onChange={({ target }) =>
            onLeft(target.checked ? left.filter((key) => key !== keyOf(ride)) : [...left, keyOf(ride)])
          }
        />
      ))}
      {aboard.length === 0 ? null : (
        <SelectField
          name="placeId"
          label={t("outage.where", { who: list(aboard.map(({ requestId }) => words.who(requestId))) })}
          hint={t("outage.whereHint")}
          value={placeId}
          onChange={({ target }) => setPlaceId(target.value)}
          required
        >
          <option value="">{t("board.choose")}</option>
          {namedOptions(places)}
        </SelectField>
      )}
      {unknownWaysOn(plan, aboard, placeId).map(({ toId, rest }) => {
        const ends = { from: placeName(plan, placeId), to: placeName(plan, toId) }
        return (
          <div key={`${placeId} ${toId}`} className="flex flex-col gap-1">
            <DriveFields required of={toId} drive={rest} legend={t("outage.wayOn", ends)} />
            <p className="m-0 text-ink-2 text-sm">{t(rest ? "outage.wayOnReckoned" : "outage.wayOnUnknown")}</p>
          </div>
        )
      })}
    </>
  )
}

function OutageForm({ desk, given, onClose }: Props) {
  const t = useTranslations("cars")
  const { plan, day, today, span } = desk.board
  const vehicles = plan.vehicles.filter(({ retired }) => !retired)
  const [first] = useState<Outage>(
    given ?? {
      subjectId: vehicles[0]?.id ?? "",
      from: day === today ? plan.now : span.from,
      to: span.to - 1,
      reason: "",
    },
  )
  const [typed, setTyped] = useState(first)
  const [left, setLeft] = useState<string[]>([])
  const [isReversed, setReversed] = useState(false)
  const outageIn = (form: HTMLFormElement): Outage | null => {
    const fields = new FormData(form)
    const text = (name: string): string => String(fields.get(name) ?? "")
    const from = instantOf(day, text("from"), plan.zone)
    const to = instantOf(text("toDay"), text("to"), plan.zone)
    if (!from || !to || to <= from) return null
    return { subjectId: text("subjectId"), from: toMinutes(from), to: toMinutes(to), reason: text("reason").trim() }
  }
  const read = ({ currentTarget }: { currentTarget: HTMLFormElement }): void =>
    setTyped(outageIn(currentTarget) ?? typed)
  const saving = useAction(saveDistanceAction, { previews: true })
  const [answer, setAnswer] = useState<{ outage: Outage; placeId: string; notAboard: readonly RideKey[] } | null>(null)
  const propose = useEffectEvent((): void => {
    if (!answer) return
    onClose()
    proposeOutage(desk, answer.outage, answer.placeId || undefined, answer.notAboard)
  })
  // The board has the ways that were entered only once their saving has ended.
  useEffect(() => (answer && !saving.busy ? propose() : undefined), [answer, saving.busy])
  const show = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault()
    if (saving.busy) return
    const form = event.currentTarget
    const fields = new FormData(form)
    const outage = outageIn(form)
    setReversed(!outage)
    if (!outage) return
    setTyped(outage)
    const placeId = String(fields.get("placeId") ?? "")
    const stranded = strandedBy(plan, outage)
    const notAboard = stranded.filter((ride) => left.includes(keyOf(ride)))
    // The question appears now, if it has not while the form was filled in.
    if (placeId === "" && stranded.length > notAboard.length) return
    const aboard = stranded.filter((ride) => !notAboard.includes(ride))
    for (const { toId } of unknownWaysOn(plan, aboard, placeId)) {
      const [minutes = 0, kilometres = 0] = ["minutes", "kilometres"].map((name) => Number(fields.get(toId + name)))
      if (!(await saving.run({ fromId: placeId, toId, minutes, kilometres }))?.ok) return
    }
    forgetTypedWork(form)
    setAnswer({ outage, placeId, notAboard })
  }
  return (
    <form method="post" onSubmit={show} onChange={read} onBlur={read} className="flex flex-col gap-3">
      <SelectField name="subjectId" label={t("outage.subject")} defaultValue={first.subjectId} required>
        <optgroup label={t("fleet.vehicles")}>{namedOptions(vehicles)}</optgroup>
        <optgroup label={t("fleet.drivers")}>{namedOptions(plan.drivers.filter(({ retired }) => !retired))}</optgroup>
      </SelectField>
      <FieldGroup>
        <TimeField
          name="from"
          label={t("outage.from")}
          defaultValue={timeOf(fromMinutes(first.from), plan.zone)}
          required
        />
        <DayField
          name="toDay"
          label={t("outage.toDay")}
          defaultValue={day}
          min={day}
          max={dayAfter(day, LONGEST)}
          required
        />
        <TimeField
          name="to"
          label={t("outage.to")}
          defaultValue="23:59"
          error={isReversed && t("outage.reversed")}
          required
        />
      </FieldGroup>
      <TextField name="reason" label={t("outage.reason")} defaultValue={first.reason} maxLength={100} />
      <AboardFields key={typed.subjectId} desk={desk} outage={typed} left={left} onLeft={setLeft} />
      <div>
        <Button type="submit" tone="primary" busy={saving.busy}>
          {t("outage.show")}
        </Button>
      </div>
    </form>
  )
}

/** Asks which vehicle or driver is out, for how long, and where the riders are. The board then shows what that touches. */
export function OutageDialog({ open, ...form }: Props & { open: boolean }) {
  const t = useTranslations("cars")
  return (
    <Dialog open={open} onClose={form.onClose} title={t("changes.outage")} lead={t("outage.lead")}>
      <OutageForm {...form} />
    </Dialog>
  )
}
