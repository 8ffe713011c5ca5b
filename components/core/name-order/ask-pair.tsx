"use client"

import { usePathname, useRouter, useSearchParams } from "next/navigation"
import { useTranslations } from "next-intl"
import { useMemo } from "react"
import { Picker } from "@/components/core/directory/picker"
import type { Why } from "@/lib/core/people/rules/why"
import { unpackTables } from "@/lib/kernel/packed"

import { WhyAnswer } from "./why-answer"

type Pickable = { id: string; listedName: string; groupShortName: string; searchKey: string }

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
  const from = people.map(({ id, listedName, groupShortName, searchKey }) => ({
    id,
    name: listedName,
    unit: groupShortName,
    searchKey,
  }))
  const ask = (name: "a" | "b", id = "") => {
    const next = new URLSearchParams(query.toString())
    next.set(name, id)
    router.replace(`${path}?${next.toString()}`, { scroll: false })
  }
  const front = first && why?.firstId === first.id ? first : second
  const behind = front === first ? second : first
  return (
    <div className="grid gap-x-6 gap-y-3 md:grid-cols-[260px_1fr]">
      <div className="grid content-start gap-3">
        <Picker label={t("first")} from={from} value={[first?.id]} onChange={([person]) => ask("a", person?.id)} />
        <Picker label={t("second")} from={from} value={[second?.id]} onChange={([person]) => ask("b", person?.id)} />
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
