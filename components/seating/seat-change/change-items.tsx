"use client"

import { useTranslations } from "next-intl"
import { seatWords } from "@/components/seating/seat-map/seat-words"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatChange } from "@/lib/seating/schema/change"

/** All parts of the change so far, each with a button to remove it. */
export function ChangeItems({
  change,
  name,
  seatOf,
  onChange,
  onClear,
}: {
  change: SeatChange
  name: (participationId: string) => string
  seatOf: ReadonlyMap<string, Seat>
  onChange: (change: SeatChange) => void
  onClear: () => void
}) {
  const t = useTranslations("seatChange")
  const venues = useTranslations("venues")
  const seat = (id: string): string => {
    const found = seatOf.get(id)
    return found ? seatWords(venues, found) : id
  }
  const without = <T,>(list: readonly T[], gone: T): T[] => list.filter((other) => other !== gone)
  const items = [
    ...change.absent.map((id) => ({
      key: `absent ${id}`,
      text: t("items.absent", { name: name(id) }),
      rest: { ...change, absent: without(change.absent, id) },
    })),
    ...change.substitutes.map((substitute) => ({
      key: `substitute ${substitute.out}`,
      text: t("items.substitute", { out: name(substitute.out), in: name(substitute.in) }),
      rest: { ...change, substitutes: without(change.substitutes, substitute) },
    })),
    ...change.added.map((id) => ({
      key: `added ${id}`,
      text: t("items.added", { name: name(id) }),
      rest: { ...change, added: without(change.added, id) },
    })),
    ...change.ranks.map((rank) => ({
      key: `rank ${rank.participationId}`,
      text: t("items.rank", { name: name(rank.participationId), rank: rank.rank }),
      rest: { ...change, ranks: without(change.ranks, rank) },
    })),
    ...change.broken.map((id) => ({
      key: `broken ${id}`,
      text: t("items.broken", { seat: seat(id) }),
      rest: { ...change, broken: without(change.broken, id) },
    })),
  ]
  return (
    <ul
      aria-label={t("items.label")}
      className="m-0 flex max-h-36 list-none flex-wrap gap-1.5 overflow-y-auto border-line-2 border-b px-4 py-2"
    >
      {items.map((item) => (
        <li
          key={item.key}
          className="inline-flex items-center rounded border border-line bg-paper-2 pl-2 text-[14px] leading-7"
        >
          {item.text}
          <button
            type="button"
            aria-label={t("items.remove", { item: item.text })}
            className="min-h-7 min-w-7 border-0 bg-transparent text-ink-2 hover:text-seal"
            onClick={() => onChange(item.rest)}
          >
            ×
          </button>
        </li>
      ))}
      {items.length > 1 ? (
        <li>
          <button
            type="button"
            className="min-h-7 border-0 bg-transparent px-2 text-[14px] text-blue underline"
            onClick={onClear}
          >
            {t("items.clear")}
          </button>
        </li>
      ) : null}
    </ul>
  )
}
