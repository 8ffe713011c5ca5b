import { useState } from "react"
import { afterDeeds, copyNumberIn, isDoubt, judgeDeed } from "@/lib/day/materials/rules/copies"
import type { CopyDeed, CopyDeskView, DeskCopy } from "@/lib/day/materials/schema/desk"
import type { Refusal } from "@/lib/kernel/outcome"
import type { Offline } from "../use-offline"

export type Direction = "out" | "back"

/** What the last entry came to: the copies that it changed, or why not. A doubt can be overruled. */
export type Verdict =
  | { readonly deed: CopyDeed; readonly changed: readonly DeskCopy[] }
  | { readonly refusal: Refusal; readonly doubted?: CopyDeed }

export type Desk = ReturnType<typeof useDesk>

/** The address holds the choices of this door, so that they outlast a reload. */
function useChoice(name: string): [string, (value: string) => void] {
  const given = (): URLSearchParams => new URLSearchParams(location.hash.slice(1))
  const [value, setValue] = useState(given().get(name) ?? "")
  const choose = (chosen: string): void => {
    const choices = given()
    choices.set(name, chosen)
    history.replaceState(null, "", `#${choices}`)
    setValue(chosen)
  }
  return [value, choose]
}

/** The copies as this phone knows them, and what can be done with them. Each entry is judged here first, network or not. */
export function useDesk({ pending, record }: Offline<CopyDeskView, CopyDeed>, view: CopyDeskView) {
  const copies = afterDeeds(
    view.copies,
    pending.map(({ deed }) => deed),
  )
  const [door, setDoor] = useChoice("door")
  const [chosen, choose] = useChoice("mode")
  // Decided once: it must not turn round under the hands of somebody who is scanning.
  const [usual] = useState<Direction>(() => {
    const out = copies.filter((copy) => copy.out).length
    return copies.some(({ back }) => back) || 2 * out > copies.filter(({ name }) => name !== "").length ? "back" : "out"
  })
  const direction = chosen === "out" || chosen === "back" ? chosen : usual
  const [verdict, setVerdict] = useState<Verdict | null>(null)
  const take = async (deed: CopyDeed): Promise<void> => {
    choose(direction)
    const judged = judgeDeed(copies, deed)
    if (!judged.ok) return setVerdict({ refusal: judged.refusal, doubted: isDoubt(judged.refusal) ? deed : undefined })
    await record(deed)
    setVerdict({ deed, changed: judged.value })
  }
  const enter = (numbers: number[], by = ""): Promise<void> => take({ kind: direction, numbers, by, sure: false, door })
  return {
    copies,
    door,
    setDoor,
    direction,
    turn(to: Direction): void {
      choose(to)
      setVerdict(null)
    },
    verdict,
    take,
    enter,
    /** What was typed or scanned; undefined for a photograph without a code. */
    scan(text: string | undefined, by = ""): void {
      const number = copyNumberIn(text ?? "", view.number)
      if (number.ok) void enter([number.value], by)
      else setVerdict({ refusal: number.refusal })
    },
  }
}
