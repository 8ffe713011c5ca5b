/** The people on an event's list who died before it is over. Only an installation knows them. */
export type DeathFacts = { readonly dead: readonly { readonly id: string; readonly name: string }[] }

export const deathFacts = {
  reads: {},
  of: (_rows: object, _earlier: object, dead: DeathFacts["dead"] = []): DeathFacts => ({ dead }),
}
