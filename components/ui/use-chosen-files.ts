import { type RefObject, useEffect, useRef } from "react"

type InputProps = { readonly ref: RefObject<HTMLInputElement | null>; readonly onChange: () => void }

/** Props for a file input that hands its files over at once, and is then empty again. */
export function useChosenFiles(take: (files: [File, ...File[]]) => void): InputProps {
  const ref = useRef<HTMLInputElement>(null)
  const onChange = (): void => {
    const [first, ...others] = Array.from(ref.current?.files ?? [])
    if (!first || !ref.current) return
    ref.current.value = ""
    take([first, ...others])
  }
  // Files chosen before hydration are in the input, but no change event has reached React.
  useEffect(onChange)
  return { ref, onChange }
}
