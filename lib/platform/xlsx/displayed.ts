/** What a number format shows that the stored value does not say. */
export type Showing = "percent" | "month" | "twoPlaces" | null

export function showingOf(id: number, code: string | undefined): Showing {
  if (code === undefined)
    return id === 9 || id === 10 ? "percent" : id === 2 ? "twoPlaces" : id === 17 || id === 57 ? "month" : null
  const [bare = ""] = code.replace(/"[^"]*"|\\.|\[[^[\]]*\]/g, "").split(";")
  if (bare.includes("%")) return "percent"
  if (/y/i.test(bare) && /m/i.test(bare) && !/[dh]/i.test(bare)) return "month"
  return /^0\.00(?!0)/.test(bare) ? "twoPlaces" : null
}

/** A cell as its reader sees it: 45% for 0.45, 2026-12 for a day that is shown as its month, 3.10 for 3.1. Undefined where that is its value. */
export function displayedAs(value: unknown, showing: Showing): string | undefined {
  if (showing === "month") return typeof value === "string" ? /^\d{4}-\d\d(?=-)/.exec(value)?.[0] : undefined
  if (typeof value !== "number") return undefined
  if (showing === "percent") return `${Number((value * 100).toPrecision(12))}%`
  return showing === "twoPlaces" && /^\d{1,4}\.\d$/.test(String(value)) ? value.toFixed(2) : undefined
}
