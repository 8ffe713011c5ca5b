"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useRef, useState } from "react"
import { classNames } from "@/components/ui/class-names"
import { Combobox } from "@/components/ui/combobox"
import { Labelled } from "@/components/ui/field"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { type OfferInput, useOffer } from "./use-offer"

/** A candidate, or an id that is looked up in `from`. An empty one is no choice. */
type Choice = Candidate | string | null | undefined

type PickerProps = Pick<OfferInput, "from" | "pasted" | "takesTyped" | "takesNew"> & {
  label: string
  hideLabel?: boolean
  /** For a narrow field: the unit and post of what is chosen are left to its tooltip. */
  showsNamesOnly?: boolean
  /** The name for screen readers, where several fields have one label. */
  "aria-label"?: string
  hint?: ReactNode
  className?: string
  /** What it means that nothing is chosen. */
  empty?: string
  /** The form gets the ids under this name: one value, or a list when it ends in "[]". */
  name?: string
  /** Several can be chosen. Otherwise a new choice replaces the old one. */
  many?: boolean
  required?: boolean
  autoFocus?: boolean
  /** The choice only says what the page shows, so leaving the page loses no work. */
  searches?: boolean
  /** What is chosen, for an owner that keeps it. */
  value?: readonly Choice[]
  /** What is chosen at first, where the picker keeps it. */
  given?: readonly Choice[]
  /** `typed`: what stood in the field when the last one was chosen. */
  onChange?: (chosen: Candidate[], typed?: string) => void
  /** Ids that are not offered. */
  except?: readonly string[]
  /** Offers what was typed as a new record, below the near names. Its id is "". The form gets its name in this field, which may be `name`. */
  newName?: string
  /** The form gets true in this field once a new record is chosen. */
  newFlag?: string
  /** What was typed is kept as a bare name, and no record is made. */
  outsider?: boolean
}

const asideOf = ({ unit, post }: Candidate): string => [unit, post].filter(Boolean).join(" ")
const keyOf = ({ id, name }: Candidate): string => id || `new ${name}`
const isNew = ({ id }: Candidate): boolean => id === ""

/** The one way to choose people or units: by name, initials or pinyin, with unit and post beside each. Keys: arrows, Enter, Escape. */
export function Picker(props: PickerProps) {
  const { from, pasted, name, many, required, value, given = [], except = [], newName, newFlag } = props
  const { label, hideLabel, hint, className } = props
  const t = useTranslations("directory.picker")
  const field = useRef<HTMLInputElement>(null)
  const [own, setOwn] = useState<readonly Candidate[] | null>(null)
  const known = typeof from === "string" ? [] : from
  const chosen = (value ?? own ?? given)
    .filter((choice): choice is Candidate | string => Boolean(choice))
    .map((choice) =>
      typeof choice === "string" ? (known.find(({ id }) => id === choice) ?? { id: choice, name: t("gone") }) : choice,
    )
  const set = (next: Candidate[], typed?: string): void => {
    // A choice by mouse is unsaved work too (typed-work.ts).
    field.current?.dispatchEvent(new Event("input", { bubbles: true }))
    setOwn(next)
    props.onChange?.(next, typed)
  }
  const offer = useOffer({
    from,
    pasted,
    except: many ? [...except, ...chosen.map(({ id }) => id)] : except,
    takesTyped: props.takesTyped,
    takesNew: props.takesNew,
    offersNew: newName !== undefined,
    onChoose: (choice, typed) =>
      set([...(many ? chosen.filter((other) => keyOf(other) !== keyOf(choice)) : []), choice], typed),
  })
  const remove = (gone: Candidate): void => {
    set(chosen.filter((choice) => choice !== gone))
    field.current?.focus()
  }
  const problem = offer.query !== "" ? t("unpicked") : required && chosen.length === 0 ? t("missing") : ""
  useEffect(() => field.current?.setCustomValidity(problem), [problem])
  useEffect(() => {
    const form = field.current?.form
    const reset = (): void => setOwn(null)
    form?.addEventListener("reset", reset)
    return () => form?.removeEventListener("reset", reset)
  }, [])
  const newNames = chosen.filter(isNew).map((choice) => choice.name)
  const options = offer.offered.map((choice) => ({
    choice,
    key: keyOf(choice),
    text: isNew(choice) ? t(props.outsider ? "asOutsider" : "asNew", { name: choice.name }) : choice.name,
    aside: [asideOf(choice), choice.near && t("near")].filter(Boolean).join(" · "),
  }))
  return (
    <Labelled given={{ name: name?.replace("[]", ""), required }} {...{ label, hideLabel, hint, className }}>
      {({ className: _, ...control }) => (
        <div data-picker>
          <Combobox
            {...control}
            {...offer.field}
            listLabel={label}
            options={options}
            none={t(offer.state)}
            onChoose={(option) => offer.choose(option?.choice)}
            frameClassName={classNames(
              "flex min-h-9 items-center gap-1 rounded-md border bg-white p-0.5",
              control["aria-invalid"] ? "border-seal" : "border-line",
              many && "flex-wrap",
            )}
            onInvalid={(event) => {
              // The browser's bubble would cover the offer to make a new record.
              if (newName === undefined || offer.query === "") return
              event.preventDefault()
              event.currentTarget.focus()
            }}
            ref={field}
            autoFocus={props.autoFocus}
            data-searches={props.searches || undefined}
            aria-label={props["aria-label"]}
            aria-required={required}
            aria-describedby={
              classNames(chosen.length > 0 && `${control.id}-chosen`, control["aria-describedby"]) || undefined
            }
            className={classNames(
              "min-h-7 flex-1 border-0 bg-transparent px-2 text-base text-ink placeholder:text-ink-2",
              many ? "w-32" : "w-8 min-w-8",
            )}
            placeholder={chosen.length === 0 ? props.empty || t("placeholder") : undefined}
          >
            <Tags
              id={`${control.id}-chosen`}
              chosen={chosen}
              marksNew={!props.outsider}
              showsNamesOnly={props.showsNamesOnly}
              onRemove={remove}
            />
          </Combobox>
          <Sent name={name} values={[...chosen.map(({ id }) => id), ...(newName === name ? newNames : [])]} />
          {newName === name ? null : <Sent name={newName} values={newNames} />}
          {newFlag && own?.some(isNew) ? <input type="checkbox" name={newFlag} hidden checked readOnly /> : null}
        </div>
      )}
    </Labelled>
  )
}

/** What the form gets. An empty value stands for no choice, so that a list is sent also when it is empty. */
function Sent({ name, values }: { name?: string; values: readonly string[] }) {
  if (!name) return null
  const sent = name.endsWith("[]") ? [...new Set(["", ...values])] : [values.find(Boolean) ?? ""]
  return sent.map((value) => <input key={value} type="hidden" name={name} value={value} />)
}

type TagsProps = {
  id: string
  chosen: readonly Candidate[]
  marksNew: boolean
  showsNamesOnly?: boolean
  onRemove: (gone: Candidate) => void
}

function Tags({ id, chosen, marksNew, showsNamesOnly, onRemove }: TagsProps) {
  const t = useTranslations("directory.picker")
  if (chosen.length === 0) return null
  return (
    <span id={id} className="flex min-w-0 flex-wrap gap-1">
      {chosen.map((choice) => {
        const text = [choice.name, marksNew && isNew(choice) ? t("isNew") : asideOf(choice)].filter(Boolean).join(" · ")
        return (
          <span
            key={keyOf(choice)}
            className="inline-flex min-w-0 max-w-full items-center rounded-sm bg-paper-3 text-sm"
          >
            <span title={text} className="truncate pl-2">
              {showsNamesOnly ? choice.name : text}
            </span>
            <button
              type="button"
              aria-label={t("takeOut", { name: text })}
              className="h-7 w-7 shrink-0 border-0 bg-transparent text-ink-2 hover:text-seal"
              onClick={() => onRemove(choice)}
            >
              ×
            </button>
          </span>
        )
      })}
    </span>
  )
}
