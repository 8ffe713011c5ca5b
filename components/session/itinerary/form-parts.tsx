import type { ReactNode } from "react"
import { PICTURE_TYPES } from "@/lib/session/tasks/schema/choices"

const field = "min-h-11 w-full rounded-md border border-line bg-white px-2.5 text-[1em]"

/** A form behind its title. */
export function Fold({
  title,
  open,
  id,
  children,
}: {
  title: string
  open?: boolean
  id?: string
  children: ReactNode
}) {
  return (
    <details id={id} open={open} className="rounded-md border border-line">
      <summary className="flex min-h-11 items-center justify-center px-4 font-medium">{title}</summary>
      <div className="border-line-2 border-t p-3">{children}</div>
    </details>
  )
}

type LineProps = { name: string; label: string; value: string; required?: boolean; max: number; digits?: boolean }

export function Line({ name, label, value, required, max, digits }: LineProps) {
  return (
    <label className="mb-2 block">
      <span className="mb-1 block text-[0.9em] text-ink-2">{label}</span>
      <input
        type="text"
        name={name}
        defaultValue={value}
        required={required}
        maxLength={max}
        inputMode={digits ? "numeric" : undefined}
        className={field}
      />
    </label>
  )
}

/** A file to send; with `photo` a picture must be chosen. The page's script says `tooBig` instead of sending more than `limitMb`. */
export function Upload({
  label,
  photo,
  limitMb,
  tooBig,
}: {
  label: string
  photo: boolean
  limitMb: number
  tooBig: string
}) {
  return (
    <label className="mb-2 block">
      <span className="mb-1 block text-[0.9em] text-ink-2">{label}</span>
      <input
        type="file"
        name="file"
        accept={photo ? PICTURE_TYPES : undefined}
        required={photo}
        data-limit-mb={limitMb}
        data-too-big={tooBig}
        className={`${field} py-2`}
      />
    </label>
  )
}

export function Choice({
  optional,
  name,
  label,
  value,
  children,
}: {
  name: string
  label: string
  value?: string
  optional?: boolean
  children: ReactNode
}) {
  return (
    <label className="mb-2 block">
      <span className="mb-1 block text-[0.9em] text-ink-2">{label}</span>
      <select name={name} defaultValue={value} required={!optional} className={field}>
        {children}
      </select>
    </label>
  )
}

export const Send = ({ children }: { children: ReactNode }) => (
  <button type="submit" className="min-h-11 w-full rounded-md border border-seal bg-seal px-4 font-semibold text-white">
    {children}
  </button>
)
