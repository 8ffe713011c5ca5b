import { useEffect, useState } from "react"

export type Regions = typeof import("countries-and-timezones")

/** The table of countries and time zones, loaded after the first render. Old browsers cannot list zones themselves. */
export function useRegions(): Regions | null {
  const [regions, setRegions] = useState<Regions | null>(null)
  useEffect(() => {
    // Without the table, fields still offer their current value.
    import("countries-and-timezones").then(setRegions, () => undefined)
  }, [])
  return regions
}
