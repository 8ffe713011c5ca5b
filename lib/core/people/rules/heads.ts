import type { Participant } from "../schema"

export const isHead = (person: Pick<Participant, "duty">): boolean => /^(代表团)?团长$/u.test(person.duty)
export const isDeputyHead = (person: Pick<Participant, "duty">): boolean => /副团长$/u.test(person.duty)

/** Whom to telephone first, smaller first: by rank, then heads of delegations, their deputies, and deputies before others. */
export const importanceOf = (person: Pick<Participant, "rank" | "duty"> & { category: string }): number =>
  person.rank ?? (isHead(person) ? 1e6 : isDeputyHead(person) ? 2e6 : person.category === "DEPUTY" ? 3e6 : 4e6)
