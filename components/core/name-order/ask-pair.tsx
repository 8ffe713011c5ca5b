"use client"

import { usePathname, useRouter, useSearchParams } from "next/navigation"
import { useTranslations } from "next-intl"
import { useMemo } from "react"
import type { Why } from "@/lib/core/people/rules/why"
import { unpackTables } from "@/lib/kernel/packed"
import { NamePicker, type Pickable } from "./name-picker"
import { WhyAnswer } from "./why-answer"

/** Explains the order of any two people. The pair is stored in the URL. */
export function AskPair({
  people: packed,
  pair,
  why,
}: {
  /** All people, packed by `packTables({ people })`. */
  people: string
  pair: readonly [string, string]
  why: Why | null
}) {
  const t = useTranslations("names.page")
  const router = useRouter()
  const { people } = useMemo(() => unpackTables<{ people: Pickable }>(packed), [packed])
  const path = usePathname()
  const query = useSearchParams()
  const [first, second] = pair.map((id) => people.find((person) => person.id === id))
  const ask = (name: "a" | "b", person: Pickable) => {
    const next = new URLSearchParams(query.toString())
    next.set(name, person.id)
    router.replace(`${path}?${next.toString()}`, { scroll: false })
  }
  const front = first && why?.firstId === first.id ? first : second
  const behind = front === first ? second : first
  return (
    <div className="grid gap-x-6 gap-y-3 md:grid-cols-[260px_1fr]">
      <div className="grid content-start gap-3">
        <NamePicker label={t("first")} people={people} chosen={first} onChoose={(person) => ask("a", person)} />
        <NamePicker label={t("second")} people={people} chosen={second} onChoose={(person) => ask("b", person)} />
      </div>
      {why && front && behind ? (
        <WhyAnswer why={why} first={front.listedName} second={behind.listedName} />
      ) : (
        <p className="m-0 self-center text-ink-2" aria-live="polite">
          {first && first === second ? t("same") : t("askHint")}
        </p>
      )}
    </div>
  )
}
