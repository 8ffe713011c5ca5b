import type { ReactNode } from "react"

/** Fields that belong together, in as many columns of at least `least` pixels as fit. */
export function FieldGroup({
  legend,
  least = 150,
  children,
}: {
  legend?: string
  least?: number
  children: ReactNode
}) {
  const grid = (
    <div
      className="grid gap-x-3 gap-y-2"
      style={{ gridTemplateColumns: `repeat(auto-fill, minmax(min(${least}px, 100%), 1fr))` }}
    >
      {children}
    </div>
  )
  if (!legend) return grid
  return (
    <fieldset className="m-0 min-w-0 border-0 p-0">
      <legend className="mb-1 p-0 font-semibold">{legend}</legend>
      {grid}
    </fieldset>
  )
}

/** The options of a select, from values and their words. */
export const optionsFor = <V extends string>(values: readonly V[], label: (value: V) => string): ReactNode =>
  values.map((value) => (
    <option key={value} value={value}>
      {label(value)}
    </option>
  ))

/** The options of a select, from things with ids and names. */
export const namedOptions = (things: readonly { id: string; name: string }[]): ReactNode =>
  things.map(({ id, name }) => (
    <option key={id} value={id}>
      {name}
    </option>
  ))
