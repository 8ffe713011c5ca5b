import { cache } from "react"

/**
 * Caches a value, by its keys, for the request that renders a page. Elsewhere (actions, command line, tests) each call creates a new
 * one.
 */
export const perRequest = <T, Keys extends string[] = []>(make: (...keys: Keys) => T): ((...keys: Keys) => T) =>
  cache(make)
