"use client"

import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { personCandidate } from "@/lib/seating/rules/person-candidate"
import type { SeatingPerson } from "@/lib/seating/schema"

type Props = {
  label: string
  hint?: string
  people: ReadonlyMap<string, SeatingPerson>
  value: readonly string[]
  most: number
  onChange: (ids: string[]) => void
}

/** Up to `most` people in an order that can be changed. */
export function OrderedPeople({ label, hint, people, value, most, onChange }: Props) {
  const field = { label, hint, from: [...people.values()].map(personCandidate) }
  if (most === 1) return <Picker {...field} value={value} onChange={(chosen) => onChange(chosen.map(({ id }) => id))} />
  return (
    <div className="min-w-0">
      {value.length >= most ? (
        <p className="m-0 mb-1 text-ink-2 text-sm">{label}</p>
      ) : (
        <Picker
          {...field}
          value={[]}
          except={value}
          onChange={(added) => onChange([...value, ...added.map(({ id }) => id)])}
        />
      )}
      <Ordered {...{ people, value, onChange }} />
    </div>
  )
}

function Ordered({ people, value, onChange }: Pick<Props, "people" | "value" | "onChange">) {
  const t = useTranslations("tables")
  const move = (at: number, by: number) => {
    const next = [...value]
    const [moved] = next.splice(at, 1)
    if (moved) next.splice(at + by, 0, moved)
    onChange(next)
  }
  const small = "min-h-6 min-w-6 border-0 bg-transparent p-0 text-[13px] text-blue disabled:opacity-30"
  return (
    <ol className="m-0 mb-1 list-none p-0">
      {value.map((personId, at) => {
        const name = people.get(personId)?.shownName ?? t("settings.gone")
        return (
          <li key={personId} className="flex items-center gap-2 border-line-2 border-b py-0.5 text-[15px]">
            <span className="w-6 text-right text-[13px] text-ink-2">{at + 1}</span>
            <span className="min-w-0 flex-1 truncate">
              {name}{" "}
              <span className="text-[13px] text-ink-2">
                {people.get(personId)?.post || people.get(personId)?.groupName}
              </span>
            </span>

            <button
              type="button"
              className={small}
              disabled={at === 0}
              aria-label={t("settings.up", { name })}
              onClick={() => move(at, -1)}
            >
              ↑
            </button>
            <button
              type="button"
              className={small}
              disabled={at === value.length - 1}
              aria-label={t("settings.down", { name })}
              onClick={() => move(at, 1)}
            >
              ↓
            </button>

            <button
              type="button"
              className={small}
              aria-label={t("settings.remove", { name })}
              onClick={() => onChange(value.filter((other) => other !== personId))}
            >
              ×
            </button>
          </li>
        )
      })}
    </ol>
  )
}
