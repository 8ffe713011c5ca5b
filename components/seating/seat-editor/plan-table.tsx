"use client"

import { useMemo, useState } from "react"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { Pages } from "@/components/ui/list/pages"
import { type ListFilter, planList } from "@/lib/seating/rules/plan-list"
import type { SeatingPerson } from "@/lib/seating/schema"
import type { Hand } from "./hand/make-hand"
import { useHandState } from "./hand-store"
import type { SeatScene } from "./scene"
import { useSeatingWords } from "./use-words"

const PAGE = 150

type Listed = {
  scene: SeatScene
  hand: Hand
  onSelect: (participationId: string) => void
  onMove: (participationId: string) => void
}

/** The list alternative to the drawing: everybody with their seat in walking order, with the same actions. */
export function PlanTable({ scene, hand, onSelect, onMove }: Listed) {
  const { plan, index, mayEdit } = scene
  const { t, assembly, category: categoryWord } = useSeatingWords()
  const chosen = useHandState(hand.store, (state) => state.chosen)
  const [filter, setFilter] = useState<ListFilter>("")
  const [asked, setPage] = useState(1)
  const shown = useMemo(
    () => planList(plan.people, index.placeOf, plan.geometry, filter),
    [plan.people, index, plan.geometry, filter],
  )
  const pages = Math.max(1, Math.ceil(shown.length / PAGE))
  const page = Math.min(asked, pages)
  const shownSeats = shown.flatMap(({ id }) => index.placeOf.get(id)?.seatId ?? [])
  const rest = [...new Set(plan.people.map((person) => person.category))].filter((category) => category !== "DEPUTY")
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="flex items-end gap-3 border-line-2 border-b px-4 py-2">
        <SelectField
          label={t("list.filter")}
          className="w-56"
          value={filter}
          onChange={(event) => {
            setFilter(event.target.value)
            setPage(1)
          }}
        >
          <option value="">{t("list.everybody")}</option>
          <option value="tray">{t("list.unseated")}</option>
          {plan.groups.map((group) => (
            <option key={group.id} value={group.id}>
              {group.name}
            </option>
          ))}
          {rest.map((category) => (
            <option key={category} value={category}>
              {categoryWord(category)}
            </option>
          ))}
        </SelectField>
        <p className="m-0 pb-2 text-[14px] text-ink-2">{t("list.count", { count: shown.length })}</p>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <section tabIndex={0} aria-label={t("toolbar.list")} className="min-h-0 flex-1 overflow-auto">
        <table className="w-full border-collapse text-[14px]">
          <thead className="sticky top-0 bg-paper-2 text-left">
            <tr>
              <th className="w-8 py-1 pl-3">
                <input
                  type="checkbox"
                  className="h-5 w-5 align-middle"
                  aria-label={t("list.all")}
                  checked={shownSeats.length > 0 && shownSeats.every((seatId) => chosen.has(seatId))}
                  onChange={(event) => hand.choose(event.target.checked ? shownSeats : [], { add: false })}
                />
              </th>
              <th className="px-4 py-2 font-medium">{t("list.seat")}</th>
              <th className="px-2 py-2 font-medium">{t("list.name")}</th>
              <th className="px-2 py-2 font-medium">{t("list.group", { assembly })}</th>
              <th className="hidden px-2 py-2 font-medium sm:table-cell">{t("panel.why")}</th>
              {mayEdit ? <th className="hidden px-2 py-2 font-medium sm:table-cell">{t("list.actions")}</th> : null}
            </tr>
          </thead>
          <tbody>
            {shown.slice((page - 1) * PAGE, page * PAGE).map((person) => (
              <PersonRow key={person.id} {...{ scene, hand, person, onSelect, onMove }} />
            ))}
          </tbody>
        </table>
      </section>
      <Pages label={t("toolbar.list")} page={page} pages={pages} turnTo={setPage} />
    </div>
  )
}

/** A person with their seat, its reason, and the possible actions. */
function PersonRow({ scene, hand, person, onSelect, onMove }: Listed & { person: SeatingPerson }) {
  const { seatOf, index, mayEdit } = scene
  const words = useSeatingWords()
  const { t } = words
  const isSelected = useHandState(hand.store, (state) => state.selectedId === person.id)
  const place = index.placeOf.get(person.id)
  return (
    <tr className={`border-line-2 border-t ${isSelected ? "bg-seal-soft" : ""}`}>
      <td className="py-1 pl-3">
        {place ? <ChooseSeat hand={hand} seatId={place.seatId} name={person.shownName} /> : null}
      </td>
      <td className="whitespace-nowrap px-4 py-1 tabular-nums">
        {place ? words.seat(seatOf.get(place.seatId)) : t("tray.title")}
        {place?.locked ? ` · ${t("panel.locked")}` : ""}
      </td>
      <td className="px-2 py-1">
        <button
          type="button"
          className="min-h-6 border-0 bg-transparent p-0 text-left text-blue underline"
          aria-current={isSelected || undefined}
          onClick={() => onSelect(person.id)}
        >
          {person.shownName}
        </button>
      </td>
      <td className="px-2 py-1 text-ink-2">{person.groupName || person.unit || words.category(person.category)}</td>
      <td className="hidden px-2 py-1 text-ink-2 sm:table-cell">{place ? words.reason(place.reason) : ""}</td>
      {mayEdit ? (
        <td className="hidden whitespace-nowrap px-2 py-1 sm:table-cell">
          <Button size="sm" tone="quiet" disabled={place?.locked} onClick={() => onMove(person.id)}>
            {t("panel.move")}
          </Button>
          {place ? (
            <>
              <Button size="sm" tone="quiet" onClick={() => hand.lock([person.id], !place.locked)}>
                {t(place.locked ? "panel.unlock" : "panel.lock")}
              </Button>
              <Button size="sm" tone="quiet" disabled={place.locked} onClick={() => hand.unseat([person.id])}>
                {t("panel.unseat")}
              </Button>
            </>
          ) : null}
        </td>
      ) : null}
    </tr>
  )
}

function ChooseSeat({ hand, seatId, name }: { hand: Hand; seatId: string; name: string }) {
  const { t } = useSeatingWords()
  const isChosen = useHandState(hand.store, ({ chosen }) => chosen.has(seatId))
  const change = (on: boolean) => {
    const others = [...hand.store.get().chosen].filter((other) => other !== seatId)
    if (on) hand.choose([seatId], { add: true })
    else hand.choose(others, { add: false })
  }
  return (
    <input
      type="checkbox"
      className="h-5 w-5 align-middle"
      aria-label={t("list.choose", { name })}
      checked={isChosen}
      onChange={(event) => change(event.target.checked)}
    />
  )
}
