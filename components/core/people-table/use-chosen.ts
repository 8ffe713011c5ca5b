import { useState } from "react"
import { useAction } from "@/components/ui/use-action"
import type { RosterPage } from "@/lib/core/people/rules/roster-page"
import type { RosterRow } from "@/lib/core/people/schema"
import { accept, type Outcome } from "@/lib/kernel/outcome"

export type ChosenPerson = Pick<RosterRow, "id" | "displayName" | "hanging" | "mustStay">

async function fetchAll(address: string): Promise<Outcome<ChosenPerson[]>> {
  const response = await fetch(address, { cache: "no-store" })
  if (!response.ok) throw new Error(`${response.status} for ${address}`)
  return accept((await response.json()) as ChosenPerson[])
}

/**
 * The selected people, across all pages. `everybody`: the URL that returns all people of the current view, used by
 * “select all”.
 */
export function useChosen({ rows, pages }: RosterPage<RosterRow>, everybody: string) {
  const [chosen, setChosen] = useState<ReadonlyMap<string, ChosenPerson>>(new Map())
  /** The view in which everybody is selected. */
  const [whole, setWhole] = useState("")
  const choose = (people: readonly ChosenPerson[]) => setChosen(new Map(people.map((person) => [person.id, person])))
  const asking = useAction(fetchAll, {
    previews: true,
    onDone: (people) => {
      choose(people)
      setWhole(everybody)
    },
  })
  const all = pages === 1 ? rows.length > 0 && rows.every(({ id }) => chosen.has(id)) : whole === everybody
  return {
    chosen,
    all,
    busy: asking.busy,
    clear: () => {
      choose([])
      setWhole("")
    },
    toggle: (row: ChosenPerson) => {
      const next = new Map(chosen)
      if (!next.delete(row.id)) next.set(row.id, row)
      else setWhole("")
      setChosen(next)
    },
    toggleAll: () => {
      setWhole("")
      if (all) choose([])
      else if (pages === 1) choose(rows)
      else void asking.run(everybody)
    },
  }
}
