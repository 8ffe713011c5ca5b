import type { Participant } from "@/lib/core/people/schema"
import type { SeatingCustoms, SeatingSettings } from "../../schema"
import { delegationsOf } from "../delegations"
import { blockShift, turnOf } from "./turn"

export type SessionOfTerm = {
  readonly session: number
  /** From left to right, or from the front where delegations sit in rows. `place`: 1 = in the centre, or in front. */
  readonly delegations: readonly { readonly id: string; readonly name: string; readonly place: number }[]
}

/** Where rotation puts the delegations of these deputies at each session of the term. */
export function termOfRotation(
  deputies: readonly Participant[],
  settings: Pick<SeatingSettings, "rotationStep" | "deputyLayout">,
  customs: SeatingCustoms,
): SessionOfTerm[] {
  const members = deputies.filter(({ groupId }) => groupId !== null)
  const fixed = delegationsOf(members, { ...settings, delegationOrder: "leftToRight" }, customs).map(({ key }) => key)
  const { sessionsInTerm } = turnOf(customs)
  return Array.from({ length: sessionsInTerm }, (_, index) => {
    const session = index + 1
    const shift = blockShift(fixed.length, { session, sessionsInTerm }, settings.rotationStep)
    const inHall = delegationsOf(
      members,
      { ...settings, delegationOrder: "rotated" },
      { ...customs, sessionOfTerm: session },
    )
    const placeOf = (key: string): number => ((fixed.indexOf(key) - shift + fixed.length) % fixed.length) + 1
    return { session, delegations: inHall.map(({ key, name }) => ({ id: key, name, place: placeOf(key) })) }
  })
}
