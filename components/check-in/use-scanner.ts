import { useEffect, useRef } from "react"

/** Keys that follow each other more slowly (milliseconds) are not a scanner's. */
const PAUSE = 300
const SHORTEST = 6

/** Hears a hand scanner or card reader wherever no text field has the focus; there no input method interferes either. */
export function useScanner(onScan: (text: string) => void): void {
  const latest = useRef(onScan)
  latest.current = onScan
  useEffect(() => {
    let typed = ""
    let last = 0
    const hear = (event: KeyboardEvent) => {
      if (event.target instanceof HTMLInputElement && event.target.type === "text") return
      if (event.timeStamp - last > PAUSE) typed = ""
      last = event.timeStamp
      if (event.key.length === 1) typed += event.key
      if ((event.key !== "Enter" && event.key !== "Tab") || typed.length < SHORTEST) return
      // It must not press the button that has the focus.
      event.preventDefault()
      latest.current(typed)
      typed = ""
    }
    addEventListener("keydown", hear, true)
    return () => removeEventListener("keydown", hear, true)
  }, [])
}
