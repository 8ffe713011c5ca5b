/**
 * How a notice reached somebody. `seen`: they opened their own page since, or answered, also by telephone. `mailed`: a mail
 * left, and that is all we know. `none`: nothing reached them yet.
 */
export type Reach = "seen" | "mailed" | "none"

/** The same as it is shown, where `seen` is kept for those who said that they know, and the others have `viewed` their page. A text in the group or to a liaison is only a message. */
export type ShownReach = Reach | "viewed"
type Reached = { readonly reach: Reach; readonly acknowledged: boolean; readonly onlyInGroup: boolean }

export const shownReach = ({ reach, acknowledged, onlyInGroup }: Reached): ShownReach =>
  reach === "seen" && !acknowledged ? (onlyInGroup ? "mailed" : "viewed") : reach

export type ReachTally = Readonly<Record<ShownReach, number>>

/** How many people were reached, and how. */
export function tallyReach(people: readonly Reached[]): ReachTally {
  const tally = { seen: 0, viewed: 0, mailed: 0, none: 0 }
  for (const person of people) tally[shownReach(person)] += 1
  return tally
}
