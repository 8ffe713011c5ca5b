"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, useEffect, useRef, useState } from "react"
import { Button, LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import type { Plan, PlanGuest, PlanRoom } from "./use-plan"

type Props = {
  guest: PlanGuest
  /** Why they have their room, or none. */
  because: string
  /** Those of the hotel that is shown. */
  rooms: readonly PlanRoom[]
  plan: Plan
  onDone: () => void
}

/** Everything that dragging does, for the keyboard: each room with whether it can be had, and each exchange. */
function MoveForm({ guest, rooms, plan, onDone }: Omit<Props, "because">) {
  const t = useTranslations("lodging")
  const [target, setTarget] = useState("")
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => form.current?.querySelector("select")?.focus({ preventScroll: true }), [])
  const judged = rooms
    .filter(({ id }) => id !== guest.current?.roomId)
    .map((room) => ({ room, why: plan.whyNot(guest, room), there: plan.inRoom.get(room.id) ?? [] }))
  const exchanges = judged.flatMap(({ room, why, there }) =>
    why ? there.filter((other) => !plan.whyNoExchange(guest, other, room)).map((other) => ({ room, other })) : [],
  )
  const submit = async (event: FormEvent) => {
    event.preventDefault()
    const exchange = exchanges.find(({ other }) => other.id === target)
    const room = exchange?.room ?? rooms.find(({ id }) => id === target)
    if (room && (await plan.place(guest, room, exchange?.other))) onDone()
  }
  const groups = {
    free: judged
      .filter(({ why }) => !why)
      .map(({ room, there }) => [room.id, [room.number, ...there.map(({ name }) => name)].join(" ")]),
    exchange: exchanges.map(({ room, other }) => [other.id, `${room.number} ${t("plan.with", { name: other.name })}`]),
    refused: judged.flatMap(({ room, why }) => (why ? [[room.id, `${room.number} ${plan.words.hindrance(why)}`]] : [])),
  }
  return (
    <form ref={form} onSubmit={submit} className="flex min-w-0 items-end gap-2">
      <SelectField
        hideLabel
        required
        className="w-56"
        label={t("plan.moveTo")}
        value={target}
        onChange={(event) => setTarget(event.target.value)}
      >
        <option value="">{t("plan.moveTo")}</option>
        {(["free", "exchange", "refused"] as const).map((group) =>
          groups[group].length > 0 ? (
            <optgroup key={group} label={t(`plan.targets.${group}`)}>
              {groups[group].map(([value, label]) => (
                <option key={value} value={value}>
                  {label}
                </option>
              ))}
            </optgroup>
          ) : null,
        )}
      </SelectField>
      <Button type="submit" busy={plan.busy}>
        {t("plan.move")}
      </Button>
    </form>
  )
}

/** The chosen guest: why they are where they are, and what can be done with them. */
export function ChosenGuest({ guest, because, rooms, plan, onDone }: Props) {
  const t = useTranslations("lodging")
  const { id, name, groupName, current, asks, pinned, mark } = guest
  const own = rooms.find((room) => room.id === current?.roomId)
  return (
    <div className="flex flex-col gap-2">
      <p className="m-0">
        <b>{name}</b> {[groupName, plan.words.nights(asks), plan.nameOf(current?.roomId)].filter(Boolean).join(" · ")}
        <span className="block text-[14px] text-ink-2">{because}</span>
      </p>
      <div className="flex flex-wrap items-center gap-2">
        {plan.mayEdit ? <MoveForm guest={guest} rooms={rooms} plan={plan} onDone={onDone} /> : null}
        {plan.mayEdit && current ? (
          <>
            {mark && own && !plan.whyNot(guest, own) && JSON.stringify(asks) !== JSON.stringify(current) ? (
              <Button size="sm" busy={plan.busy} onClick={() => plan.place(guest, own)}>
                {t("plan.follow")}
              </Button>
            ) : null}
            <Button size="sm" busy={plan.busy} onClick={async () => (await plan.takeOut(guest)) && onDone()}>
              {t("plan.takeOut")}
            </Button>
            <Button size="sm" busy={plan.busy} onClick={() => plan.pin(guest, !pinned)}>
              {t(pinned ? "plan.unpin" : "plan.pin")}
            </Button>
          </>
        ) : null}
        {plan.mayEdit ? (
          <LinkButton size="sm" href={`/events/${plan.eventId}/lodging/needs?person=${id}`}>
            {t("need.change")}
          </LinkButton>
        ) : null}
        {current ? (
          <FileLink size="sm" href={`/api/events/${plan.eventId}/documents/lodging?list=envelopes&person=${id}`}>
            {t("papers.envelopes")}
          </FileLink>
        ) : null}
        <Button size="sm" tone="quiet" onClick={onDone}>
          {t("plan.close")}
        </Button>
      </div>
    </div>
  )
}
