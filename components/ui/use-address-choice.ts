"use client"

import { useSearchParams } from "next/navigation"
import { useEffect, useState } from "react"

/**
 * Changes the address without the router. The router would start a navigation, which reloads the whole page when an
 * action is being saved, and loses the steps that wait behind it.
 */
function writeAddress(name: string, value: string | null): void {
  const address = new URL(window.location.href)
  if (address.searchParams.get(name) === value) return
  if (value === null) address.searchParams.delete(name)
  else address.searchParams.set(name, value)
  // No new entry in the history: back leads to the page before, not through every choice.
  History.prototype.replaceState.call(window.history, window.history.state, "", address)
}

/**
 * A choice that stands in the page's address, so that reloading, going back and sharing keep it. The usual value is left
 * out. `options`: the values it can have; undefined = any text.
 */
export function useAddressChoice<T extends string>(
  name: string,
  usual: T,
  options?: readonly T[],
): [T, (next: T) => void] {
  const asked = useSearchParams().get(name)
  const [value, setValue] = useState<T>(() => {
    if (asked === null) return usual
    return options ? (options.find((option) => option === asked) ?? usual) : (asked as T)
  })
  // After every drawing: the router puts its own address back when it reads the page anew.
  useEffect(() => writeAddress(name, value === usual ? null : value))
  return [value, setValue]
}
