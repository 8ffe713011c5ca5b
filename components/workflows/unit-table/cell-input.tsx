"use client"

import { useTranslations } from "next-intl"
import { type ComponentProps, type ReactElement, useRef, useState } from "react"
import { Combobox } from "@/components/ui/combobox"
import { isComposing } from "@/components/ui/is-composing"
import type { NamedPerson } from "@/lib/workflows/placeholders/schema/changes"

const MOST_OFFERED = 8

type Props = {
  label: string
  value: string
  placeholder?: string
  /** The people to offer. Without them it is a plain text. */
  people?: readonly NamedPerson[]
  /** `entered` is null if nothing has changed. */
  onDone: (entered: string | NamedPerson | null, move: "stay" | "down") => void
}

/** An edited cell: Enter saves and moves down, leaving the cell saves, Escape cancels. */
export function CellInput({ label, value, placeholder, people, onDone }: Props): ReactElement {
  const t = useTranslations("unitTable")
  const [text, setText] = useState(value)
  // Moving to another cell also triggers a blur, which must not save again.
  const hasEnded = useRef(false)
  const typed = text.trim()
  const offered = (people ?? [])
    .filter(({ name }) => typed === value || name.includes(typed) || name.charAt(0) === typed.charAt(0))
    .slice(0, MOST_OFFERED)
  const end: Props["onDone"] = (entered, move) => {
    if (hasEnded.current) return
    hasEnded.current = true
    onDone(entered, move)
  }
  const changed = typed === value ? null : typed
  const field = {
    autoFocus: true,
    autoComplete: "off",
    "aria-label": label,
    placeholder,
    maxLength: 200,
    value: text,
    onFocus: ({ target }) => target.select(),
    onBlur: () => end(changed, "stay"),
    onKeyDown: (event) => {
      if (isComposing(event)) return
      if (event.key === "Escape") end(null, "stay")
      else if (event.key === "Enter") end(changed, "down")
      else return
      event.preventDefault()
    },
    className: "w-full min-w-24 rounded-sm border border-blue bg-white px-1 py-0.5 text-sm",
  } satisfies ComponentProps<"input">
  if (!people) return <input {...field} onChange={({ target }) => setText(target.value)} />
  return (
    <Combobox
      {...field}
      onType={setText}
      listLabel={t("knownPeople")}
      isOpen={offered.length > 0}
      options={offered.map((person) => ({ person, key: person.personId ?? "", text: person.name, aside: person.post }))}
      loops
      onChoose={(option) => end(option?.person ?? changed, "down")}
      onEscape={() => end(null, "stay")}
    />
  )
}
