import type { Noun } from "@/lib/core/contracts/noun"

/** Its rows are those of `presence`. */
export const leave = { name: "leave" } satisfies Noun
