import type { BuiltDocument } from "./build"

/** The lists that make a document long, each with more entries than its first page can hold. */
const ENOUGH: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  schedule: { days: 14 },
  "programme-list": { days: 14 },
  "programme-grid": { pages: 1 },
  "room-signs": { signs: 1 },
  "session-lists": { lists: 1 },
  "seat-chart": { tiles: 2 },
  index: { pages: 1, groups: 1 },
  "name-cards": { cards: 6 },
  "place-cards": { cards: 10 },
  "table-cards": { cards: 1 },
  poster: { pages: 1 },
  "card-changes": { rows: 60 },
  "read-aloud": { rows: 12 },
  "table-plan": { tables: 24 },
  "sign-in": { sheets: 1 },
  slips: { slips: 12 },
}

/** The data of a document, cut to what its first page needs: that page then takes as long for 3,000 people as for 300. */
export function openingOf({ template, data, pieces }: BuiltDocument): object {
  const entries: [string, unknown][] = Object.entries(pieces?.[0] ?? data)
  const enough = ENOUGH[template] ?? {}
  return Object.fromEntries(
    entries.map(([key, value]) => [key, Array.isArray(value) ? value.slice(0, enough[key]) : value]),
  )
}
