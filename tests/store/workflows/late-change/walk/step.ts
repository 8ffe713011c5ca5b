// What a step of the walk is, and what its steps share.

import type { ChangeKind } from "@/lib/core/contracts/change-kinds"
import { clock } from "@/lib/platform/clock"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { makeChangeOrReseat, undoAndReview } from "@/tests/support/late-change"
import { accepted } from "../../publishing/flow"
import type { Office } from "./office"
import type { Undo } from "./publishing"
import type { Place, Reading } from "./reading"

export const WAYS = ["desk", "form", "board", "import", "Today", "directory", "phone", "appointment", "API"] as const

/** The office as it stands before a step. `number` differs for each step. */
export type Scene = Office & {
  readonly reading: Reading
  readonly pick: <T>(choices: readonly T[]) => T
  readonly number: number
}

export type Done = {
  readonly undo: Undo
  /** The persons whom the change names. */
  readonly about?: readonly string[]
  /** It has changed the session's draft, which is then published. */
  readonly inDraft?: boolean
  /** Somebody is away, and gets their seat back only after the undo. Otherwise the seats go back first. */
  readonly isAway?: boolean
  /** The undo is a return from leave, which gives the former seats back itself. */
  readonly undoSeatsAgain?: boolean
}

export type Step = {
  readonly kind: ChangeKind
  readonly way: (typeof WAYS)[number]
  /** Tells it from other steps of its kind and way. */
  readonly what: string
  readonly take: (scene: Scene) => Promise<Done>
}

export const step = (kind: Step["kind"], way: Step["way"], what: string, take: Step["take"]): Step => ({
  kind,
  way,
  what,
  take,
})

/** Those on the session's list who are wholly there. */
export const present = ({ reading, eventId }: Scene): Place[] =>
  reading.places
    .filter((place) => place.eventId === eventId && place.standsForId === null && place.email !== "")
    .filter(({ personId }) => reading.absences.every((absence) => absence.personId !== personId))
    .sort((a, b) => (a.email < b.email ? -1 : 1))

export const sortsOf = ({ reading }: Scene, { personId }: Place): Set<string> =>
  new Set(reading.holdings.filter((holding) => holding.personId === personId).map(({ sort }) => sort))

/** One of those of a category who hold the most sorts of things. A chair is chosen only by the steps that ask for one. */
export function busiest(scene: Scene, category: string, wanted: (place: Place) => boolean = () => true): Place {
  const people = present(scene)
    .filter((place) => place.category === category && !sortsOf(scene, place).has("chair"))
    .filter(wanted)
  const most = Math.max(...people.map((place) => sortsOf(scene, place).size))
  return scene.pick(people.filter((place) => sortsOf(scene, place).size === most))
}

/** Enters a late change, and submits what its review proposes. */
export async function atDesk(scene: Scene, happened: Record<string, unknown>, who?: Place): Promise<Done> {
  const { organiser, eventId } = scene
  const input = changeInput.parse({ eventId, happened: { ...happened, who: who?.id } })
  const { changeId } = accepted(await makeChangeOrReseat(organiser, input, clock.now()))
  return {
    about: [who?.personId],
    undo: async () => accepted(await undoAndReview(organiser, { eventId, changeId }, clock.now())),
  }
}
