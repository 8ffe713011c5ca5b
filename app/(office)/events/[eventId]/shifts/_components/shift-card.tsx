"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { useOwners } from "@/components/session/tasks/use-owners"
import { Badge } from "@/components/ui/badge"
import { classNames } from "@/components/ui/class-names"
import { useAction } from "@/components/ui/use-action"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { findConflict, hasHolder, isLive, openPlaces } from "@/lib/session/shifts/rules/conflicts"
import type { RotaShift, ShiftPlace } from "@/lib/session/shifts/schema"
import type { RotaPage } from "@/lib/session/shifts/schema/page"
import { unlistedId } from "@/lib/session/tasks/schema/choices"
import { addHolderAction, confirmForAction, removeHolderAction } from "../actions"
import { ShiftDialog } from "./shift-form"
import type { PersonDrag } from "./use-person-drag"
import { useRotaWords } from "./use-rota-words"

type Props = { page: RotaPage; shift: RotaShift }
/** So many free helpers can be added with one press. */
const OFFERED = 4
const SMALL_BUTTON = "min-h-7 shrink-0 border-0 bg-transparent px-1 text-ink-2 hover:text-seal"

function Holder({ page, shift, holder: { id, confirmed } }: Props & { holder: ShiftPlace }): ReactElement {
  const t = useTranslations("shifts.card")
  const { eventId, mayPlan, isSent, facts, now, problems } = page
  const words = useRotaWords(page)
  const remove = useAction(removeHolderAction)
  const confirm = useAction(confirmForAction)
  const input = { eventId, shiftId: shift.id, participationId: id }
  const about = `${words.nameOf(id)} · ${words.shiftName(shift)}`
  const isAhead = isLive(shift, now)
  const conflict = isAhead && findConflict(facts, id, shift)
  const hasProblem =
    isAhead && problems.some(({ shiftId, participationId }) => shiftId === shift.id && participationId === id)
  return (
    <li>
      <div className="flex items-center gap-1">
        <span
          data-person={mayPlan ? id : undefined}
          className={classNames("min-w-0 flex-1 break-words", mayPlan && "cursor-grab")}
        >
          {words.nameOf(id)}
        </span>
        {hasProblem ? (
          <Badge tone="seal" mark>
            {t("problem")}
          </Badge>
        ) : confirmed ? (
          <Badge tone="pine" mark>
            {t("confirmed")}
          </Badge>
        ) : isSent && isAhead ? (
          <button
            type="button"
            disabled={!mayPlan || confirm.busy}
            title={t("confirmFor")}
            aria-label={`${t("unconfirmed")} · ${t("confirmFor")} · ${about}`}
            className="min-h-7 shrink-0 border-0 bg-transparent p-0"
            data-submits
            onClick={() => confirm.run(input)}
          >
            <Badge>{t("unconfirmed")}</Badge>
          </button>
        ) : null}
        {mayPlan ? (
          <button
            type="button"
            disabled={remove.busy}
            title={t("remove")}
            aria-label={`${t("remove")} · ${about}`}
            className={`${SMALL_BUTTON} w-6`}
            data-submits
            onClick={() => remove.run(input)}
          >
            ×
          </button>
        ) : null}
      </div>
      {conflict ? <p className="m-0 text-seal">● {words.cause(conflict)}</p> : null}
    </li>
  )
}

/** Offers the helpers who are free first, then those who are not, then anybody else. */
function OpenPlace({ page, shift }: Props): ReactElement {
  const t = useTranslations("shifts.card")
  const { eventId, facts, people } = page
  const words = useRotaWords(page)
  const [isOpen, setOpen] = useState(false)
  const { owners, load } = useOwners(eventId)
  const { run, busy } = useAction(addHolderAction)
  const label = `${t("addTo")} · ${words.shiftName(shift)}`
  if (!isOpen) {
    const text = t("add", { count: openPlaces(shift) })
    return (
      <button
        type="button"
        aria-label={`${text} · ${label}`}
        className="min-h-8 rounded-md border border-amber border-dashed bg-amber-soft px-2 text-left text-amber"
        onClick={() => {
          load()
          setOpen(true)
        }}
      >
        {text}
      </button>
    )
  }
  const known = people
    .map((person) => ({ person, conflict: findConflict(facts, person.id, shift), hours: words.hoursWorked(person.id) }))
    .sort((a, b) => Number(a.conflict !== null) - Number(b.conflict !== null) || a.hours - b.hours)
    .map(
      ({ person: { id, name, searchKey }, conflict, hours }): Candidate => ({
        id,
        name,
        searchKey,
        unit: "",
        post: conflict ? words.cause(conflict) : t("free", { hours }),
      }),
    )
  const others = (owners ?? []).filter(({ id }) => !people.some((person) => person.id === id))
  const free = people.filter(
    ({ id }) => facts.helperIds.includes(id) && !hasHolder(shift, id) && !findConflict(facts, id, shift),
  )
  const offered = known.filter(({ id }) => free.some((person) => person.id === id)).slice(0, OFFERED)
  const add = (personId: string): void => void run({ eventId, shiftId: shift.id, personId })
  return (
    <>
      <Picker
        label={label}
        hideLabel
        autoFocus
        searches
        empty={t("addTo")}
        from={[...known, ...others].filter(({ id }) => !hasHolder(shift, id))}
        newName={owners ? "" : undefined}
        value={[]}
        onChange={([chosen]) => {
          if (chosen) add(chosen.id || unlistedId("new", chosen.name))
        }}
      />
      {offered.map(({ id, name, post }) => (
        <button
          key={id}
          type="button"
          disabled={busy}
          className="min-h-7 border-0 bg-transparent p-0 text-left text-blue"
          data-submits
          onClick={() => add(id)}
        >
          + {name} <small className="text-ink-2">{post}</small>
        </button>
      ))}
    </>
  )
}

export function ShiftCard({ page, shift, drag }: Props & { drag: PersonDrag | null }): ReactElement {
  const t = useTranslations("shifts.card")
  const words = useRotaWords(page)
  const { mayPlan, now, facts } = page
  const isAhead = isLive(shift, now)
  const isShort = isAhead && openPlaces(shift) > 0
  const announced = page.unpublished.find(({ id }) => id === shift.id)
  const meeting = page.meetings.find(({ id }) => id === shift.meeting?.id)
  const fits = drag && isShort && !hasHolder(shift, drag.personId) && !findConflict(facts, drag.personId, shift)
  return (
    <article
      data-shift={isAhead ? shift.id : undefined}
      aria-label={words.shiftName(shift)}
      className={classNames(
        "flex flex-col gap-1 rounded-md border p-2 text-sm",
        drag?.overId === shift.id
          ? "border-blue bg-blue-soft"
          : fits
            ? "border-pine bg-pine-soft"
            : isAhead
              ? "border-line bg-white"
              : "border-line-2 bg-paper-2",
      )}
    >
      <div className="flex flex-wrap items-center justify-between gap-1">
        <strong className="font-semibold">{words.hours(shift)}</strong>
        <Badge tone={isShort ? "amber" : "neutral"} mark>
          {isAhead
            ? t("filled", { filled: shift.holders.length, needed: shift.needed })
            : t(shift.cancelled ? "cancelled" : "over")}
        </Badge>
      </div>
      {shift.place || meeting ? (
        <p className="m-0 text-ink-2">
          {[shift.place, meeting && t("follows", { title: meeting.title })].filter(Boolean).join(" · ")}
        </p>
      ) : null}
      {announced && page.isSent ? (
        <p className="m-0 text-amber">
          ▲ {t("unpublished", { was: [words.period(announced), announced.place].filter(Boolean).join(" · ") })}
        </p>
      ) : null}
      {shift.holders.length > 0 ? (
        <ul className="m-0 list-none p-0">
          {shift.holders.map((holder) => (
            <Holder key={holder.id} {...{ page, shift, holder }} />
          ))}
        </ul>
      ) : null}
      {mayPlan && isShort ? <OpenPlace {...{ page, shift }} /> : null}
      {mayPlan ? (
        <div className="-mx-1 flex">
          <ShiftDialog {...{ page, shift }} />
          <ShiftDialog {...{ page, shift }} copies />
        </div>
      ) : null}
    </article>
  )
}
