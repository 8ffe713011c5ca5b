"use client"

import { useEffect } from "react"
import { revealField, stopInvalid } from "./field-guard"

/** Installs field-guard.ts. It stands before the page, so that its listeners run before all others. */
export function FormGuard(): null {
  useEffect(() => {
    const ending = new AbortController()
    const first = { capture: true, signal: ending.signal }
    addEventListener("invalid", revealField, first)
    addEventListener("submit", stopInvalid, first)
    addEventListener("click", stopInvalid, first)
    return () => ending.abort()
  }, [])
  return null
}
