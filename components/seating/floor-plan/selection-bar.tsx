"use client"

import type { KeyboardEvent, ReactElement, Ref } from "react"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { Menu } from "@/components/ui/menu"
import type { Seat } from "@/lib/core/venues/schema"
import { ObjectTools } from "./object-tools"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import type { Guest } from "./use-guests"
import { useFloorWords } from "./use-words"

type Shared = { floor: Floor; commands: Commands }

function GuestTools({ floor, commands, guest }: Shared & { guest: Guest }): ReactElement {
  const { t, ...words } = useFloorWords()
  const { id } = guest
  const place = floor.placeOf.get(id)
  const lock = (): void =>
    floor.steps.make({
      kind: "lock",
      participationIds: guest.party.filter((member) => floor.placeOf.has(member)),
      locked: !place?.locked,
    })
  const about = [
    words.seat(floor.chairOf.get(place?.seatId ?? "")),
    place?.locked && t("guest.isLocked"),
    words.about([guest]),
  ]
  return (
    <>
      <span className="min-w-0 px-1 leading-tight">
        <b className="block font-semibold">{guest.shownName}</b>
        <span className="block text-ink-2 text-sm first-letter:uppercase">{about.filter(Boolean).join(" · ")}</span>
      </span>
      {floor.mayEdit ? (
        <>
          {guest.attends ? (
            <Button size="sm" onClick={() => floor.open({ kind: "move", id })}>
              {t(place ? "guest.move" : "guest.seat")}
            </Button>
          ) : null}
          {place ? (
            <Button size="sm" onClick={() => commands.unseat(guest.party)}>
              {t("guest.unseat")}
            </Button>
          ) : null}
          <Menu
            size="sm"
            label={`${t("more")} ▾`}
            entries={[
              { label: t("rules.add"), onSelect: () => floor.open({ kind: "rule", id }) },
              ...(floor.data.maySetPartners && guest.attends
                ? [{ label: t("partner.open"), onSelect: () => floor.open({ kind: "partner", id }) }]
                : []),
              ...(place ? [{ label: t(place.locked ? "guest.unlock" : "guest.lock"), onSelect: lock }] : []),
              ...(floor.mayExcuse && place && guest.attends
                ? [{ label: t("absent.open"), onSelect: () => floor.open({ kind: "absent", id }) }]
                : []),
            ]}
          />
        </>
      ) : null}
    </>
  )
}

function ChairTools({ floor, seat }: { floor: Floor; seat: Seat }): ReactElement {
  const { t, ...words } = useFloorWords()
  const seatId = seat.id
  return (
    <>
      <b className="px-1 font-semibold first-letter:uppercase">{words.seat(seat)}</b>
      {floor.mayEdit && !seat.blocked ? (
        <Button size="sm" onClick={() => floor.open({ kind: "fill", id: seatId })}>
          {t("chairs.fill")}
        </Button>
      ) : null}
      {floor.mayEdit && floor.plan.closed.includes(seatId) ? (
        <Button size="sm" onClick={() => floor.actions.reopen({ ...floor.target, seatIds: [seatId] })}>
          {t("chairs.reopen")}
        </Button>
      ) : null}
      {floor.mayDraw && seat.table ? (
        <>
          <Button size="sm" onClick={() => floor.edit({ op: "accessible", seatId, accessible: !seat.accessible })}>
            {t(seat.accessible ? "chairs.ordinary" : "chairs.accessible")}
          </Button>
          <Button size="sm" onClick={() => floor.edit({ op: "removeChair", seatId })}>
            {t("chairs.remove")}
          </Button>
        </>
      ) : null}
    </>
  )
}

/** The actions for the selected table, item, guest or chair. Escape gives the focus back to it. */
export function SelectionBar({
  ref,
  className,
  floor,
  commands,
}: Shared & { ref?: Ref<HTMLDivElement>; className: string }): ReactElement | null {
  const { t } = useFloorWords()
  const { selection } = floor
  if (!selection) return null
  const { kind, id } = selection
  const object = kind === "object" && floor.mayDraw && floor.objectOf.get(id)
  const guest = kind === "person" ? floor.guests.get(id) : kind === "chair" && floor.guestAt.get(id)
  const seat = kind === "chair" && floor.chairOf.get(id)
  if (!object && !guest && !seat) return null
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== "Escape" || !event.currentTarget.contains(event.target as Node)) return
    event.preventDefault()
    document.querySelector<HTMLElement>(`[data-${kind === "chair" ? "seat" : kind}="${CSS.escape(id)}"]`)?.focus()
  }
  return (
    <div
      ref={ref}
      role="toolbar"
      aria-label={t("selection")}
      onKeyDown={onKey}
      className={classNames(
        "z-10 flex w-max max-w-[calc(100%-8px)] flex-wrap items-center gap-1.5 rounded-lg border border-line bg-white p-1.5 shadow-float",
        className,
      )}
    >
      {object ? (
        <ObjectTools {...{ floor, commands, object }} />
      ) : guest ? (
        <GuestTools {...{ floor, commands, guest }} />
      ) : seat ? (
        <ChairTools {...{ floor, seat }} />
      ) : null}
      <Button size="sm" tone="quiet" aria-label={t("deselect")} onClick={() => floor.select(null)}>
        ×
      </Button>
    </div>
  )
}
