"use client"

import { type Ref, useId, useState } from "react"
import { Combobox } from "@/components/ui/combobox"
import { inputClass } from "@/components/ui/field"
import { matchesKey } from "@/lib/core/names/rules/search"
import { findSeats } from "@/lib/core/venues/rules/find-seats"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatingPerson } from "@/lib/seating/schema"
import { useSeatingWords } from "./use-words"

const SHOWN = 8

type Hit = { key: string; text: string; aside: string; go: () => void }

/** A combobox that finds people by name, pinyin initials, delegation or unit, and seats by row and number. */
export function SearchBox({
  people,
  seats,
  seatWord,
  nameAt,
  onFound,
  onSeat,
  ref,
}: {
  people: readonly SeatingPerson[]
  seats: readonly Seat[]
  seatWord: (person: SeatingPerson) => string
  /** The name of the person on a seat; "" = nobody. */
  nameAt: (seatId: string) => string
  onFound: (person: SeatingPerson) => void
  onSeat: (seatId: string) => void
  ref?: Ref<HTMLInputElement>
}) {
  const words = useSeatingWords()
  const { t } = words
  const id = useId()
  const [query, setQuery] = useState("")
  const [open, setOpen] = useState(false)
  const wanted = query.trim()
  const of = (hits: readonly SeatingPerson[]): Hit[] =>
    hits.map((person) => ({
      key: person.id,
      text: person.shownName,
      aside: seatWord(person),
      go: () => onFound(person),
    }))
  const hits = (): Hit[] => {
    if (wanted === "") return []
    const named = people.filter((person) => matchesKey(person.searchKey, wanted))
    const placed = findSeats(seats, wanted, SHOWN).map((seat) => ({
      key: seat.id,
      text: words.seat(seat),
      aside: nameAt(seat.id) || t("search.empty"),
      go: () => onSeat(seat.id),
    }))
    const known = new Set(named)
    const belong = people.filter(
      (person) => !known.has(person) && (person.groupName.includes(wanted) || person.unit.includes(wanted)),
    )
    return [...of(named), ...placed, ...of(belong)].slice(0, SHOWN)
  }
  const choose = (hit: Hit | undefined) => {
    if (!hit) return
    setOpen(false)
    setQuery(hit.text)
    hit.go()
  }
  return (
    <div className="w-full">
      <label htmlFor={id} className="sr-only">
        {t("search.label")}
      </label>
      <Combobox
        ref={ref}
        id={id}
        className={inputClass}
        placeholder={t("search.placeholder", { assembly: words.assembly })}
        value={query}
        onType={(text) => {
          setQuery(text)
          setOpen(true)
        }}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
        onEscape={() => setOpen(false)}
        listLabel={t("search.label")}
        isOpen={open && wanted !== ""}
        options={open ? hits() : []}
        highlightsFirst
        none={t("search.none")}
        onChoose={choose}
      />
    </div>
  )
}
