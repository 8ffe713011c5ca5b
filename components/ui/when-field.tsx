"use client"

import { format } from "date-fns"
import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useRef, useState } from "react"
import { flushSync } from "react-dom"
import { endAfterMove, readTyped, type WhenKind } from "@/lib/kernel/when/typed"
import { Labelled } from "./field"

type Props = {
  label: ReactNode
  hint?: ReactNode
  error?: ReactNode
  hideLabel?: boolean
  className?: string
  id?: string
  name?: string
  required?: boolean
  disabled?: boolean
  /** Takes the keys when its form opens. */
  autoFocus?: boolean
  /** These, and what `onChange` and the form get, are "2027-01-12", "09:30" or "2027-01-12T09:30"; "" for nothing. */
  value?: string
  /** For a field that keeps its own value. */
  defaultValue?: string
  /** The earliest value that is allowed. */
  min?: string
  /** The latest value that is allowed. */
  max?: string
  /** Gets "" while what is typed cannot be read. */
  onChange?: (value: string) => void
  /** The name of the field that holds the end of what begins here. It moves along, so that the length stays. */
  endField?: string
  /** Sends its form when a value is picked, as Enter does for a typed one. */
  submits?: boolean
}

const PICKERS = { day: "date", time: "time", dayAndTime: "datetime-local" } as const
const WIDTHS = { day: "8.6em", time: "5.8em", dayAndTime: "11.6em" } as const
/** The event by which a start tells its end where to go. */
const FOLLOW = "followstart"

const shown = (value: string): string => value.replace("T", " ")

/** A day or a time, typed as people write it (3月5日, 下午两点半, 930) or picked. What was understood is shown when the field is left. */
function WhenField({ kind, value, defaultValue, min, max, onChange, endField, ...field }: Props & { kind: WhenKind }) {
  const t = useTranslations("shell.when")
  const text = useRef<HTMLInputElement>(null)
  const sent = useRef<HTMLInputElement>(null)
  const given = value ?? defaultValue ?? ""
  const [held, setHeld] = useState(given)
  /** The start and the end when the user came to the field. */
  const before = useRef({ from: given, to: "" })
  const end = () =>
    sent.current?.closest("form, [role=dialog], main")?.querySelector<HTMLInputElement>(`[name="${endField}"]`)

  const hold = (next: string, rewrite: boolean): void => {
    // At once, because a form that listens to changes reads its fields before React draws again.
    if (sent.current) sent.current.value = next
    if (text.current && rewrite) text.current.value = shown(next)
    setHeld(next)
  }
  const take = (next: string, rewrite: boolean): void => {
    const changed = next !== sent.current?.value
    hold(next, rewrite)
    if (!changed) return
    const detail = endField && endAfterMove(kind, before.current, next)
    if (!detail) {
      onChange?.(next)
      return
    }
    // The end's handler must see the state that the start's has left.
    flushSync(() => onChange?.(next))
    end()?.dispatchEvent(new CustomEvent(FOLLOW, { detail }))
  }
  const read = (): string | null => {
    const today = format(new Date(), "yyyy-MM-dd")
    const near = (kind !== "time" && (before.current.from || min)?.slice(0, 10)) || today
    return readTyped(kind, text.current?.value ?? "", { today, near })
  }
  const check = (): void => {
    const typed = text.current?.value.trim() ? read() : ""
    const outside =
      typed &&
      (min && typed < min
        ? t("earliest", { at: shown(min) })
        : max && typed > max
          ? t("latest", { at: shown(max) })
          : "")
    text.current?.setCustomValidity(typed === null ? t(`unreadable.${kind}`) : outside || "")
  }
  const arrive = (): void => {
    before.current = { from: sent.current?.value ?? "", to: end()?.value ?? "" }
  }
  const settle = (): void => {
    const typed = read()
    if (typed) take(typed, true)
    // Its owner has not let it become empty.
    else if (value && !text.current?.value) hold(value, true)
  }

  const latest = useRef({ given, hold, take, settle })
  latest.current = { given, hold, take, settle }
  // What was typed before the page's scripts had arrived.
  useEffect(() => latest.current.settle(), [])
  const lastGiven = useRef(given)
  useEffect(() => {
    const isNews = given !== lastGiven.current && given !== sent.current?.value
    const isHalfTyped = document.activeElement === text.current && sent.current?.value === ""
    if (isNews && !isHalfTyped && (value !== undefined || sent.current?.value === lastGiven.current)) hold(given, true)
    lastGiven.current = given
    check()
  })
  useEffect(() => {
    const ending = new AbortController()
    const { signal } = ending
    sent.current?.addEventListener(FOLLOW, (event) => latest.current.take((event as CustomEvent).detail, true), {
      signal,
    })
    sent.current?.form?.addEventListener("reset", () => latest.current.hold(latest.current.given, true), { signal })
    return () => ending.abort()
  }, [])

  const { label, hint, error, hideLabel, className, name, required, disabled, autoFocus } = field
  return (
    <Labelled given={field} {...{ label, hint, error, hideLabel, className }}>
      {(control) => (
        <div className="relative" style={{ minWidth: WIDTHS[kind] }}>
          <input
            {...control}
            ref={text}
            size={1}
            // biome-ignore lint/a11y/noAutofocus: a form that opens for this field
            autoFocus={autoFocus}
            autoComplete="off"
            placeholder={t(`example.${kind}`)}
            defaultValue={shown(given)}
            required={required}
            disabled={disabled}
            style={{ paddingRight: 32 }}
            onFocus={arrive}
            onChange={() => {
              take(read() ?? "", false)
              check()
            }}
            onBlur={settle}
            onKeyDown={({ key }) => key === "Enter" && settle()}
          />
          <input ref={sent} type="hidden" name={name} value={held} disabled={disabled} />
          <Picker
            kind={kind}
            value={held}
            min={min}
            max={max}
            disabled={disabled}
            onOpen={arrive}
            onPick={(picked) => {
              take(picked, true)
              check()
              if (field.submits) sent.current?.form?.requestSubmit()
            }}
          />
        </div>
      )}
    </Labelled>
  )
}

type PickerProps = Pick<Props, "min" | "max" | "disabled"> & {
  kind: WhenKind
  value: string
  onOpen: () => void
  onPick: (value: string) => void
}

/** The browser's own calendar or clock, behind a sign. It is for the pointer: with a keyboard, one types. */
const Picker = ({ kind, onOpen, onPick, ...input }: PickerProps) => (
  <span aria-hidden="true" className="when-picker">
    <svg viewBox="0 0 16 16" width="15" height="15" fill="none" stroke="currentColor" aria-hidden="true">
      <path
        d={
          kind === "time"
            ? "M8 4.5V8l2.5 1.5M14.5 8a6.5 6.5 0 1 1-13 0 6.5 6.5 0 0 1 13 0"
            : "M1.5 3.5h13v11h-13zM1.5 6.5h13M5 1.5v3M11 1.5v3"
        }
      />
    </svg>
    {/* It belongs to no form, which would otherwise refuse to be sent for a field that nobody sees. */}
    <input
      {...input}
      form="none"
      type={PICKERS[kind]}
      tabIndex={-1}
      onFocus={onOpen}
      onChange={({ target }) => onPick(target.value)}
    />
  </span>
)

export const DayField = (props: Props) => <WhenField kind="day" {...props} />
export const TimeField = (props: Props) => <WhenField kind="time" {...props} />
export const DayAndTimeField = (props: Props) => <WhenField kind="dayAndTime" {...props} />
