"use client"

import { Accessibility, Lock } from "lucide-react"
import type { ReactElement } from "react"
import { classNames } from "@/components/ui/class-names"
import { matchesKey } from "@/lib/core/names/rules/search"
import { hasSeats, isTable } from "@/lib/core/venues/rules/floor-plan/objects"
import type { Seat } from "@/lib/core/venues/schema"
import { pickSeat } from "./pick-seat"
import { reservedFor } from "./reserved"
import { SelectionBar } from "./selection-bar"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

type Props = { floor: Floor; commands: Commands; showsMarks: boolean }

function ChairLine({
  floor,
  commands,
  showsMarks,
  seat,
  next,
}: Props & { seat: Seat; next: Seat | undefined }): ReactElement {
  const { t } = useFloorWords()
  const { selection, guestAt } = floor
  const guest = guestAt.get(seat.id)
  const query = floor.query.trim()
  const isSelected = selection !== null && selection.id === (selection.kind === "chair" ? seat.id : guest?.id)
  const isFound = guest !== undefined && query.length > 1 && matchesKey(guest.searchKey, query)
  const isJoined = guest !== undefined && next !== undefined && guestAt.get(next.id)?.party === guest.party
  return (
    <li className={classNames("border-line-2", !isJoined && "border-b")}>
      <button
        type="button"
        data-seat={seat.id}
        data-person={guest?.id}
        aria-pressed={isSelected}
        onClick={() => pickSeat(floor, commands, seat.id)}
        className={classNames(
          "flex min-h-6 w-full items-center gap-1.5 border-0 border-l-2 px-2 text-left text-sm hover:bg-paper-2",
          isSelected || isFound ? "bg-blue-soft" : "bg-transparent",
          (guest?.party.length ?? 0) > 1 ? "border-ink-3" : "border-transparent",
        )}
      >
        <span className="min-w-5 shrink-0 text-ink-2">
          {seat.table ? seat.label : `${seat.rowLabel}-${seat.label}`}
        </span>
        <span
          className={classNames(
            "min-w-0 flex-1 break-words leading-tight",
            !guest && "text-ink-2",
            guest?.attends === false && "line-through",
          )}
        >
          {guest?.shownName ?? t(seat.blocked ? "outOfUse" : "empty")}
        </span>
        {guest && floor.placeOf.get(guest.id)?.locked ? (
          <Lock size={13} role="img" aria-label={t("guest.isLocked")} />
        ) : null}
        {showsMarks && (guest ? guest.wheelchair : seat.accessible) ? (
          <Accessibility size={15} role="img" aria-label={t("wheelchair")} />
        ) : null}
        {showsMarks && guest?.mark ? (
          <span title={guest.meal} className="text-ink-2">
            {guest.mark}
          </span>
        ) : null}
      </button>
    </li>
  )
}

/** Every table as a list of its chairs. Guests are dragged between them as on the floor plan. */
export function TableLists(props: Props): ReactElement {
  const { floor, commands } = props
  const { t, ...words } = useFloorWords()
  const tables = floor.objects.filter(hasSeats).sort((a, b) => a.label.localeCompare(b.label, "en", { numeric: true }))
  return (
    <div className="p-3">
      <div className="grid items-start gap-3" style={{ gridTemplateColumns: "repeat(auto-fill, minmax(200px, 1fr))" }}>
        {tables.map((table) => {
          const chairs = floor.chairsOf.get(table.id) ?? []
          const taken = chairs.filter(({ id }) => floor.guestAt.has(id)).length
          const reserved = reservedFor(floor.data.settings, floor.plan.groups, table.id)
          return (
            <div
              key={table.id}
              data-table={isTable(table) ? table.id : undefined}
              className="overflow-hidden rounded-md border border-line"
            >
              <h2 className="m-0 border-line border-b bg-paper-2 text-sm">
                <button
                  type="button"
                  data-object={table.id}
                  onClick={() => floor.select({ kind: "object", id: table.id })}
                  className="flex w-full items-baseline gap-2 border-0 bg-transparent px-2 py-1 text-left"
                >
                  <span className="min-w-0 flex-1 font-semibold">
                    {words.object(table)}
                    {reserved ? (
                      <span className="block font-normal text-ink-2">{t("reserve.for", { name: reserved })}</span>
                    ) : null}
                  </span>
                  <span className="font-normal text-ink-2">{t("taken", { taken, chairs: chairs.length })}</span>
                </button>
              </h2>
              <ol className="m-0 -mb-px list-none p-0">
                {chairs.map((seat, at) => (
                  <ChairLine key={seat.id} {...props} seat={seat} next={chairs[at + 1]} />
                ))}
              </ol>
            </div>
          )
        })}
      </div>
      <SelectionBar className="sticky bottom-2 mx-auto mt-2" {...{ floor, commands }} />
    </div>
  )
}
