import type { Participant } from "../schema"

/**
 * Tests whether somebody is only attached to a delegation: an observer or a guest in a group of deputies. Name lists show them
 * under their category, so that the delegation's list and count have only its deputies.
 */
export function attachedAmong(people: readonly Participant[]): (person: Participant) => boolean {
  const delegations = new Set(people.filter(({ category }) => category === "DEPUTY").map(({ groupName }) => groupName))
  return ({ category, groupName }) => category !== "DEPUTY" && groupName !== "" && delegations.has(groupName)
}
