import type { PlainValue } from "./sentence"

/**
 * Something that was assumed about a whole file, or left out of it. Said once, before anything is written. The text is
 * the message `import.notes.<code>` with `data` as arguments.
 */
export type FileNote = { code: string; data?: Readonly<Record<string, PlainValue>> }

/** So many names stand in one note. */
const NAMED = 100

/** A note that counts things and names them under `key`, or none for nothing. */
export const listing = (code: string, names: readonly string[], key = "names"): FileNote[] =>
  names.length > 0 ? [{ code, data: { count: names.length, [key]: { list: names.slice(0, NAMED) } } }] : []
