/** Parts of all members that open a meeting or carry a vote, the smallest first. */
export const SHARES = ["moreThanHalf", "twoThirds", "threeQuarters", "fourFifths"] as const
export type Share = (typeof SHARES)[number]
