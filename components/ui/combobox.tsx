"use client"

import { Autocomplete } from "@base-ui/react/autocomplete"
import { type ComponentProps, type ReactElement, type ReactNode, useId, useState } from "react"
import { classNames } from "./class-names"
import { isComposing } from "./is-composing"

export type Option = { key: string; text: string; aside: string }

export type ComboboxProps<O extends Option> = Omit<ComponentProps<"input">, "value" | "onChange"> & {
  value: string
  onType: (text: string) => void
  listLabel: string
  /** Already filtered and sorted. */
  options: readonly O[]
  /** Shown when there are no options. */
  none?: string
  isOpen: boolean
  /** Enter takes the first option without an arrow key. */
  highlightsFirst?: boolean
  /** The arrow keys lead from the ends of the list back to the typed text. */
  loops?: boolean
  /** The list takes up room below the field. Otherwise it floats over the page. */
  isInline?: boolean
  /** Gets undefined for Enter in an open list with nothing highlighted. */
  onChoose: (option: O | undefined) => void
  /** Escape in an open list. Without it the key goes on, for example to a dialog. */
  onEscape?: () => void
  /** The frame holds `children`, then the field. A floating list is aligned with it. */
  frameClassName?: string
  children?: ReactNode
}

const LIST_KEYS = ["ArrowDown", "ArrowUp", "Enter", "Escape"]
const ROW = "px-3 py-1.5 text-[14px]"
const FLOATING =
  "max-h-[min(280px,var(--available-height))] w-[max(260px,var(--anchor-width))] max-w-[var(--available-width)] shadow-float"

/**
 * A text field with a list of options. Other props go to the field; its `onKeyDown` gets the arrows, Enter and Escape that
 * neither the list nor an input method takes. docs/design/dependencies.md gives the reasons for the settings of Base UI.
 */
export function Combobox<O extends Option>(props: ComboboxProps<O>): ReactElement {
  const { value, onType, listLabel, options, none, isOpen, highlightsFirst, loops = false, isInline, ...rest } = props
  const { onChoose, onEscape, onKeyDown, frameClassName, children, ...field } = rest
  const id = useId()
  const [frame, setFrame] = useState<HTMLElement | null>(null)
  const [highlighted, setHighlighted] = useState(-1)
  const takeKey: Autocomplete.Input.Props["onKeyDown"] = (event) => {
    const { key } = event
    if (isOpen && (key === "ArrowDown" || key === "ArrowUp") && !isComposing(event)) return
    event.preventBaseUIHandler()
    if (!LIST_KEYS.includes(key)) return
    if (isComposing(event)) return event.stopPropagation()
    if (isOpen && key === "Enter") onChoose(options[highlighted])
    else if (isOpen && onEscape) onEscape()
    else return onKeyDown?.(event)
    event.preventDefault()
    event.stopPropagation()
  }
  const list = (
    <Autocomplete.List
      aria-label={listLabel}
      onMouseDown={(event) => event.preventDefault()}
      className={classNames("overflow-y-auto rounded-md border border-line bg-white", isInline ? "mt-1" : FLOATING)}
    >
      {options.map((option, index) => (
        <Autocomplete.Item
          key={option.key}
          data-key={option.key}
          value={option}
          index={index}
          aria-selected={index === highlighted}
          onClick={() => onChoose(option)}
          className={classNames("flex cursor-pointer justify-between gap-2 data-[highlighted]:bg-paper-3", ROW)}
        >
          <span>{option.text}</span>
          <span className="text-ink-2">{option.aside}</span>
        </Autocomplete.Item>
      ))}
      {options.length === 0 ? (
        <div role="option" aria-disabled aria-selected={false} tabIndex={-1} className={classNames("text-ink-2", ROW)}>
          {none}
        </div>
      ) : null}
    </Autocomplete.List>
  )
  const floatingList = (
    <Autocomplete.Portal container={frame} className="contents">
      <Autocomplete.Positioner anchor={frame} positionMethod="fixed" align="start" sideOffset={4} className="z-50">
        {list}
      </Autocomplete.Positioner>
    </Autocomplete.Portal>
  )
  return (
    <Autocomplete.Root
      inline
      virtualized
      id={id}
      open={isOpen}
      value={value}
      items={options}
      filter={null}
      loopFocus={loops}
      highlightItemOnHover={false}
      // Typing clears the highlight only while this is off.
      autoHighlight={isOpen && highlightsFirst && options.length > 0 && highlighted < 0 ? "always" : false}
      onItemHighlighted={(_, { index }) => setHighlighted(index)}
    >
      <div ref={setFrame} className={frameClassName}>
        {children}
        <Autocomplete.Input
          {...field}
          aria-expanded={isOpen}
          onChange={({ target }) => onType(target.value)}
          onCompositionStart={(event) => event.preventBaseUIHandler()}
          onKeyDown={takeKey}
        />
        {isOpen && (isInline ? list : floatingList)}
      </div>
    </Autocomplete.Root>
  )
}
