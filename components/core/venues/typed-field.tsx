"use client"

import { createContext, useContext, useEffect, useId, useState } from "react"
import { TextField } from "@/components/ui/field"

/** Called by every field when its text becomes valid or invalid. */
export const UnreadableFields = createContext<(id: string, unreadable: boolean) => void>(() => undefined)

type Props<T> = {
  label: string
  hideLabel?: boolean
  hint?: string
  className?: string
  /** The value as text. */
  value: string
  /** Parses the text; null = invalid. */
  read: (text: string) => T | null
  onCommit: (value: T) => void
  error: string
  maxLength?: number
  numeric?: boolean
}

/**
 * A text field with a parsed value. It takes effect when the field loses the focus or on Enter, never while typing,
 * because temporarily missing rows would take people's seats away. Invalid text stays and is reported.
 */
export function TypedField<T>({ value, read, onCommit, error, numeric, ...rest }: Props<T>) {
  const id = useId()
  const tell = useContext(UnreadableFields)
  const [draft, setDraft] = useState<string | null>(null)
  const shown = draft ?? value
  const wrong = read(shown) === null
  useEffect(() => {
    tell(id, wrong)
    return () => tell(id, false)
  }, [tell, id, wrong])
  const commit = () => {
    if (draft === null || draft === value) return setDraft(null)
    const meant = read(draft)
    if (meant === null) return
    setDraft(null)
    onCommit(meant)
  }
  const control = {
    ...rest,
    value: shown,
    error: wrong ? error : undefined,
    onChange: (event: { target: { value: string } }) => setDraft(event.target.value),
    onBlur: commit,
  }
  return (
    <TextField
      {...control}
      inputMode={numeric ? "numeric" : undefined}
      onKeyDown={(event) => {
        if (event.key === "Enter") commit()
      }}
    />
  )
}
