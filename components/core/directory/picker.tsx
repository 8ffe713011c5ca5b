"use client"

import { useTranslations } from "next-intl"
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from "react"
import { Labelled } from "@/components/ui/field"
import { optionKeys } from "@/components/ui/option-keys"
import { OptionList } from "@/components/ui/option-list"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { type CandidateSource, useCandidates } from "./use-candidates"

export type PickerProps = {
  label: string
  hideLabel?: boolean
  hint?: ReactNode
  className?: string
  from: CandidateSource
  /** The form gets the ids under this name: one value, or a list when it ends in "[]". */
  name?: string
  /** Several can be chosen. Otherwise a new choice replaces the old one. */
  many?: boolean
  required?: boolean
  /** What is chosen, for an owner that keeps it. Ids are looked up in `from`. */
  value?: readonly (Candidate | string)[]
  /** What is chosen at first, where the picker keeps it. */
  given?: readonly (Candidate | string)[]
  onChange?: (chosen: Candidate[]) => void
  /** Ids that are not offered. */
  except?: readonly string[]
  /** Offers to take what was typed as a new record, below the near names. Its id is "", and the form gets its name in this field. */
  newName?: string
}

/** So many are offered at once; typing more finds the others. */
const SHOWN = 8

const asideOf = ({ unit, post }: Candidate): string => [unit, post].filter(Boolean).join(" ")
const keyOf = ({ id, name }: Candidate): string => id || `new ${name}`

/** The one way to choose people or units: by name, initials or pinyin, with unit and post beside each. Keys: arrows, Enter, Escape. */
export function Picker({
  from,
  name,
  many,
  required,
  value,
  given = [],
  onChange,
  except = [],
  newName,
  ...labelled
}: PickerProps) {
  const t = useTranslations("directory.picker")
  const field = useRef<HTMLInputElement>(null)
  const [own, setOwn] = useState<readonly Candidate[] | null>(null)
  const [typed, setTyped] = useState("")
  const [browsing, setBrowsing] = useState(false)
  const [at, setAt] = useState(0)
  const query = typed.trim()
  const answer = useCandidates(from, query)
  const chosen = (value ?? own ?? given).flatMap((choice) =>
    typeof choice !== "string" ? choice : (typeof from !== "string" && from.find(({ id }) => id === choice)) || [],
  )
  const found = typeof answer === "string" ? [] : answer
  const free = found.filter(({ id }) => !except.includes(id) && !(many && chosen.some((other) => other.id === id)))
  const isNew =
    newName !== undefined && query !== "" && typeof answer !== "string" && !found.some((other) => other.name === query)
  const offered: Candidate[] = [...free.slice(0, SHOWN), ...(isNew ? [{ id: "", name: query }] : [])]
  const isOpen = query !== "" || (browsing && offered.length > 0)
  const close = (): void => {
    setTyped("")
    setBrowsing(false)
    setAt(0)
  }
  const set = (next: Candidate[]): void => {
    setOwn(next)
    onChange?.(next)
  }
  const choose = (choice: Candidate | undefined): void => {
    if (!choice) return
    set([...(many ? chosen : []), choice])
    close()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing) return
    if (!isOpen && event.key === "ArrowDown") setBrowsing(true)
    if (!isOpen) return
    optionKeys(offered.length, setAt, () => choose(offered[at]), close)(event)
    if (event.defaultPrevented) event.stopPropagation()
  }
  const problem = query !== "" ? t("unpicked") : required && chosen.length === 0 ? t("missing") : ""
  useEffect(() => field.current?.setCustomValidity(problem), [problem])
  useEffect(() => {
    const ending = new AbortController()
    field.current?.form?.addEventListener("reset", () => setOwn(null), { signal: ending.signal })
    return () => ending.abort()
  }, [])
  const options = offered.map((choice) => ({
    choice,
    key: keyOf(choice),
    text: choice.id ? choice.name : t("asNew", { name: choice.name }),
    aside: [asideOf(choice), choice.near && t("near")].filter(Boolean).join(" · "),
  }))
  return (
    <Labelled given={{ name: name?.replace("[]", ""), required }} {...labelled}>
      {(control) => (
        <>
          <Tags chosen={chosen} onRemove={(gone) => set(chosen.filter((choice) => choice !== gone))} />
          <input
            {...control}
            ref={field}
            role="combobox"
            autoComplete="off"
            aria-expanded={isOpen}
            aria-controls={`${control.id}-list`}
            aria-activedescendant={isOpen && offered[at] ? `${control.id}-${at}` : undefined}
            placeholder={t(!many && chosen.length > 0 ? "another" : "placeholder")}
            value={typed}
            onChange={({ target }) => {
              setTyped(target.value)
              setAt(0)
            }}
            onClick={() => setBrowsing(true)}
            onBlur={() => setBrowsing(false)}
            onKeyDown={onKeyDown}
          />
          <OptionList
            id={control.id}
            label={labelled.label}
            open={isOpen}
            options={isOpen ? options : []}
            at={at}
            none={t(typeof answer === "string" ? answer : "none")}
            onChoose={({ choice }) => choose(choice)}
          />
          <Sent name={name} values={chosen.map(({ id }) => id)} />
          <Sent name={newName} values={chosen.filter(({ id }) => id === "").map((choice) => choice.name)} />
        </>
      )}
    </Labelled>
  )
}

/** What the form gets. An empty value stands for no choice, so that a list is sent also when it is empty. */
function Sent({ name, values }: { name?: string; values: readonly string[] }) {
  if (!name) return null
  const sent = name.endsWith("[]") ? [...new Set(["", ...values])] : [values[0] ?? ""]
  return sent.map((value) => <input key={value} type="hidden" name={name} value={value} />)
}

function Tags({ chosen, onRemove }: { chosen: readonly Candidate[]; onRemove: (gone: Candidate) => void }) {
  const t = useTranslations("directory.picker")
  if (chosen.length === 0) return null
  return (
    <ul className="m-0 mb-1.5 flex list-none flex-wrap gap-1.5 p-0">
      {chosen.map((choice) => {
        const text = [choice.name, asideOf(choice)].filter(Boolean).join(" · ")
        return (
          <li
            key={keyOf(choice)}
            className="inline-flex items-center rounded-sm border border-line bg-paper-2 text-[14px]"
          >
            <span className="pl-2">{text}</span>
            <button
              type="button"
              aria-label={t("takeOut", { name: text })}
              className="h-7 w-7 border-0 bg-transparent text-ink-2 hover:text-seal"
              onClick={() => onRemove(choice)}
            >
              ×
            </button>
          </li>
        )
      })}
    </ul>
  )
}
