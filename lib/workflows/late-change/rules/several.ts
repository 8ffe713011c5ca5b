import type { Several } from "../schema/lines"

/** As many names as a page lists. */
const NAMED = 6

/** How many they are, and the first of their names. */
export const several = (people: readonly { readonly name: string }[]): Several => ({
  count: people.length,
  names: people.slice(0, NAMED).map(({ name }) => name),
})
