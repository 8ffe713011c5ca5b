"use client"

import { type ReactElement, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import type { WholeChange } from "@/components/seating/seat-editor/whole-change"
import { CheckField, SelectField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { hasSeats, isTable } from "@/lib/core/venues/rules/floor-plan/objects"
import { groupedBy } from "@/lib/kernel/grouped"
import { personCandidate } from "@/lib/seating/rules/person-candidate"
import { FieldsDialog } from "./fields-dialog"
import { holderId } from "./holder"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

type Props = { floor: Floor; commands: Commands; id: string }

/** Seats a guest, usually with their party, at a chosen table. */
export function MoveDialog({ floor, commands, id }: Props): ReactElement {
  const { t, ...words } = useFloorWords()
  const { guestAt, chairsOf } = floor
  const party = commands.partyOf(id)
  const freeAt = (tableId: string): number =>
    chairsOf.get(tableId)?.filter((seat) => !seat.blocked && !guestAt.has(seat.id)).length ?? 0
  const tables = floor.objects.filter(hasSeats).sort((a, b) => a.label.localeCompare(b.label, "en", { numeric: true }))
  const home = floor.chairOf.get(floor.placeOf.get(id)?.seatId ?? "")
  const [tableId, setTableId] = useState(
    () =>
      (tables.find((table) => freeAt(table.id) >= party.length && table.id !== (home && holderId(home))) ?? tables[0])
        ?.id ?? "",
  )
  const takesAny = tables.some((table) => table.id === tableId && isTable(table)) && freeAt(tableId) > 0
  const others = party.slice(1).flatMap((member) => floor.guests.get(member) ?? [])
  const submit = (fields: FormData): void => {
    const seatId = String(fields.get("seat") ?? "")
    if (commands.place(fields.has("party") ? party : [id], seatId === "" ? { tableId } : { seatId })) floor.open(null)
  }
  return (
    <FieldsDialog
      title={t("move.title", { name: floor.guests.get(id)?.shownName ?? "" })}
      confirm={t("move.confirm")}
      disabled={tables.length === 0}
      onClose={() => floor.open(null)}
      onSubmit={submit}
    >
      <SelectField label={t("move.table")} value={tableId} onChange={({ target }) => setTableId(target.value)}>
        {tables.map((table) => (
          <option key={table.id} value={table.id}>
            {t("move.free", { name: words.object(table), count: freeAt(table.id) })}
          </option>
        ))}
      </SelectField>
      <SelectField key={tableId} label={t("move.seat")} name="seat" hint={t("move.hint")}>
        {takesAny ? <option value="">{t("move.anySeat")}</option> : null}
        {chairsOf
          .get(tableId)
          ?.filter((seat) => !seat.blocked)
          .map((seat) => (
            <option key={seat.id} value={seat.id}>
              {t("chair", { seat: words.seat(seat), who: guestAt.get(seat.id)?.shownName ?? t("empty") })}
            </option>
          ))}
      </SelectField>
      {others.length > 0 ? (
        <CheckField name="party" defaultChecked label={t("move.with", { names: words.names(others) })} />
      ) : null}
    </FieldsDialog>
  )
}

/** Chooses who takes the empty chair `id`. People without a seat are offered first. */
export function FillDialog({ floor, commands, id }: Props): ReactElement {
  const { t, seat } = useFloorWords()
  const [chosen, setChosen] = useState("")
  const seated = [...floor.guests.values()].filter((guest) => guest.attends && floor.placeOf.has(guest.id))
  const submit = (): void => {
    if (commands.place(commands.partyOf(chosen), { seatId: id })) floor.open(null)
  }
  return (
    <FieldsDialog
      title={seat(floor.chairOf.get(id))}
      confirm={t("move.confirm")}
      disabled={chosen === ""}
      onClose={() => floor.open(null)}
      onSubmit={submit}
    >
      <Picker
        label={t("chairs.who")}
        from={[...floor.waiting, ...seated].map(personCandidate)}
        value={[chosen]}
        onChange={([person]) => setChosen(person?.id ?? "")}
      />
    </FieldsDialog>
  )
}

/** Sets or clears the partner of the guest `id` in the guest list. Nobody is moved. */
export function PartnerDialog({ floor, id }: Omit<Props, "commands">): ReactElement {
  const { t } = useFloorWords()
  const close = (): void => floor.open(null)
  const save = useAction(floor.actions.setAnswers, { done: t("partner.done"), onDone: close })
  const own = floor.guests.get(id)
  const others = [...floor.guests.values()].filter((guest) => guest.id !== id)
  const stored = own?.partnerId ?? others.find(({ partnerId }) => partnerId === id)?.id ?? ""
  const [chosen, setChosen] = useState(stored)
  const absent = stored === "" || floor.guests.has(stored) ? [] : [{ id: stored, name: t("partner.absent") }]
  return (
    <FieldsDialog
      title={t("partner.title", { name: own?.shownName ?? "" })}
      lead={t("partner.lead")}
      confirm={t("save")}
      busy={save.busy}
      onClose={close}
      onSubmit={() => save.run({ eventId: floor.eventId, ids: [id], column: "partner", values: [chosen] })}
    >
      <Picker
        label={t("partner.who")}
        empty={t("partner.nobody")}
        from={[...others.map(personCandidate), ...absent]}
        value={[chosen]}
        onChange={([person]) => setChosen(person?.id ?? "")}
      />
    </FieldsDialog>
  )
}

/** Reserves the table `id` for a group or an organisation of the guests. */
export function ReserveDialog({ floor, id, whole }: Omit<Props, "commands"> & { whole: WholeChange }): ReactElement {
  const { t, ...words } = useFloorWords()
  const close = (): void => floor.open(null)
  const save = useAction(floor.actions.saveTables, { onDone: close })
  const { settings } = floor.data
  const coming = [...floor.guests.values()].filter(({ attends }) => attends)
  const choices = [
    ...Array.from(
      groupedBy(
        coming.filter(({ groupId }) => groupId),
        ({ groupId }) => groupId ?? "",
      ),
      ([groupId, own]) => ({ who: { groupId }, name: own[0]?.groupName ?? "", count: own.length }),
    ),
    ...Array.from(
      groupedBy(
        coming.filter(({ unit }) => unit),
        ({ unit }) => unit,
      ),
      ([unit, own]) => ({ who: { unit }, name: unit, count: own.length }),
    ).sort((a, b) => b.count - a.count),
  ]
  const table = floor.objectOf.get(id)
  const submit = (fields: FormData): void => {
    const chosen = choices.find(({ who }) => JSON.stringify(who) === fields.get("for"))
    const others = (settings.reserved ?? []).filter(({ tableId }) => tableId !== id)
    const reserved = chosen ? [...others, { tableId: id, for: chosen.who }] : others
    whole(() => save.run({ ...floor.target, tables: { ...settings, reserved } }))
  }
  return (
    <FieldsDialog
      title={t("reserve.title", { table: table ? words.object(table) : "" })}
      lead={t("reserve.lead")}
      confirm={t("save")}
      busy={save.busy}
      onClose={close}
      onSubmit={submit}
    >
      <SelectField
        label={t("reserve.who")}
        name="for"
        hint={choices.length === 0 ? t("reserve.noGroups") : undefined}
        defaultValue={JSON.stringify(settings.reserved?.find(({ tableId }) => tableId === id)?.for) ?? ""}
      >
        <option value="">{t("reserve.nobody")}</option>
        {choices.map(({ who, name, count }) => (
          <option key={JSON.stringify(who)} value={JSON.stringify(who)}>
            {t("reserve.choice", { name, count })}
          </option>
        ))}
      </SelectField>
    </FieldsDialog>
  )
}
