import type { PlanStep } from "@/lib/seating/rules/steps"
import type { SeatingPerson } from "@/lib/seating/schema"
import type { PlaceIndex } from "@/lib/seating/schema/placing"
import type { Judge } from "../use-placing"
import type { useSeatingWords } from "../use-words"

/** The data that selecting and moving needs: the plan on screen, its rules, texts, and the function to make a step. */
export type HandWorld = Pick<ReturnType<typeof useSeatingWords>, "t" | "seat"> & {
  index: PlaceIndex
  judge: Judge
  people: ReadonlyMap<string, SeatingPerson>
  mayEdit: boolean
  make: (step: PlanStep) => void
  /** Shows a short message when a command is refused. */
  refuse: (text: string) => void
}
