import { useEffect, useRef } from "react"

/** Keys that follow each other more slowly (milliseconds) are not a scanner's. */
const PAUSE = 300
/** Without Enter, only keys this fast on average (milliseconds) are a code: nobody types so fast. */
const MACHINE_PACE = 40
/** An Enter that follows a code within this time (milliseconds) is still the scanner's. */
const LATE_ENTER = 1000
const SHORTEST = 6

/**
 * Hears a hand scanner or card reader wherever no text field has the focus; there no input method interferes either. A code
 * ends with Enter, with Tab, or with a pause. In a field of a form marked `data-takes-codes`, Tab or the pause sends the form.
 */
export function useScanner(onScan: (text: string) => void): void {
  const latest = useRef(onScan)
  latest.current = onScan
  useEffect(() => {
    let typed = ""
    let first = 0
    let last = 0
    let endedByPause = Number.NEGATIVE_INFINITY
    let timer: ReturnType<typeof setTimeout> | undefined
    const isFast = (): boolean => typed.length >= SHORTEST && last - first <= MACHINE_PACE * (typed.length - 1)
    const end = (field: HTMLInputElement | null): void => {
      if (field) field.form?.requestSubmit()
      else latest.current(typed)
      typed = ""
    }
    const hear = (event: KeyboardEvent) => {
      const { target, key, timeStamp } = event
      const field = target instanceof HTMLInputElement && target.type === "text" ? target : null
      if (field && !field.form?.hasAttribute("data-takes-codes")) return
      const ends = key === "Enter" || key === "Tab"
      if (!ends && key.length !== 1) return
      clearTimeout(timer)
      if (timeStamp - last > PAUSE) typed = ""
      if (ends) {
        const isCode = field ? isFast() : typed.length >= SHORTEST
        // It must not press the button that has the focus.
        if (isCode || (typed === "" && timeStamp - endedByPause < LATE_ENTER)) event.preventDefault()
        if (isCode) end(field)
        typed = ""
        return
      }
      if (typed === "") first = timeStamp
      last = timeStamp
      typed += key
      // A key that is held down repeats as fast as a scanner types.
      if (!isFast() || (event.repeat && /^(.)\1*$/.test(typed))) return
      timer = setTimeout(() => {
        endedByPause = timeStamp
        end(field)
      }, PAUSE)
    }
    addEventListener("keydown", hear, true)
    return () => {
      clearTimeout(timer)
      removeEventListener("keydown", hear, true)
    }
  }, [])
}
