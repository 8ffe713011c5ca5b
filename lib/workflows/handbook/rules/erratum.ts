import type { PrintedRow } from "../schema"

/** `page`: in the printed handbook. `was` is "" for a new row, and `is` for one that is gone. */
export type Correction = { readonly key: string; readonly page: number; readonly was: string; readonly is: string }

/** What has changed since a print, by its pages. A new row belongs on the page of its neighbour in the same part. */
export function correctionsSince(printed: readonly PrintedRow[], now: readonly PrintedRow[]): Correction[] {
  const before = new Map(printed.map((row) => [row.key, row]))
  const partOf = (key: string): string => key.slice(0, key.indexOf(" "))
  const lastPage = new Map([...printed].reverse().map(({ key, page }) => [partOf(key), page]))
  const changed = now.flatMap(({ key, text }) => {
    const old = before.get(key)
    before.delete(key)
    if (old) lastPage.set(partOf(key), old.page)
    const page = lastPage.get(partOf(key)) ?? printed.at(-1)?.page ?? 1
    return old?.text === text ? [] : { key, page, was: old?.text ?? "", is: text }
  })
  const gone = [...before.values()].map(({ key, page, text }) => ({ key, page, was: text, is: "" }))
  return [...changed, ...gone].sort((a, b) => a.page - b.page)
}
