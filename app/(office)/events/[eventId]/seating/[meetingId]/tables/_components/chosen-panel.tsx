"use client"

import { useTranslations } from "next-intl"
import { useSeatingWords } from "@/components/seating/seat-editor/use-words"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { Panel } from "@/components/ui/panel"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatingPerson, SeatingSeat } from "@/lib/seating/schema"
import type { Diet } from "@/lib/seating/schema/table"
import { useTableWords } from "./use-words"

/**
 * The selected person: seat, its reason, and the possible actions. Shows the diet only to users who may see needs. On a
 * narrow screen it lies at the bottom, below which the tables go on.
 */
export function ChosenPanel({
  person,
  place,
  seat,
  diet,
  mayEdit,
  carried,
  onClose,
  onMove,
  onCarry,
  onUnseat,
  onLock,
}: {
  person: SeatingPerson | undefined
  place: SeatingSeat | undefined
  seat: Seat | undefined
  diet: "" | Diet
  mayEdit: boolean
  /** Is being moved: the chairs must be in sight. */
  carried: boolean
  onClose: () => void
  onMove: () => void
  onCarry: () => void
  onUnseat: () => void
  onLock: (locked: boolean) => void
}) {
  const { t, seat: seatWord } = useTableWords()
  const { reason } = useSeatingWords()
  const shell = useTranslations("shell")
  if (!person) return null
  return (
    <Panel
      title={person.shownName}
      aside={person.groupName || person.unit}
      actions={
        <Button size="sm" className="lg:hidden" onClick={onClose}>
          {shell("close")}
        </Button>
      }
      className={
        carried
          ? "max-lg:hidden"
          : "max-lg:fixed max-lg:inset-x-0 max-lg:bottom-0 max-lg:z-30 max-lg:rounded-none max-lg:shadow-float"
      }
      padded
    >
      <p className="m-0 flex flex-wrap items-center gap-2 text-[15px]">
        <span>{seatWord(seat)}</span>
        {diet ? <Badge tone={diet === "halal" ? "pine" : "blue"}>{t(`eats.${diet}`)}</Badge> : null}
        {place?.locked ? <Badge>{t("isLocked")}</Badge> : null}
      </p>
      {person.post ? <p className="m-0 text-[14px] text-ink-2">{person.post}</p> : null}
      {place ? <p className="mt-1 mb-0 text-[14px] text-ink-2">{reason(place.reason)}</p> : null}
      {mayEdit ? (
        <div className="mt-3 flex flex-wrap gap-2">
          <Button size="sm" disabled={place?.locked} onClick={onMove}>
            {t("move.open")}
          </Button>
          <Button size="sm" disabled={place?.locked} onClick={onCarry}>
            {t("carry")}
          </Button>
          {place ? (
            <>
              <Button size="sm" onClick={() => onLock(!place.locked)}>
                {t(place.locked ? "unlock" : "lock")}
              </Button>
              <Button size="sm" disabled={place.locked} onClick={onUnseat}>
                {t("unseat")}
              </Button>
            </>
          ) : null}
        </div>
      ) : null}
    </Panel>
  )
}
