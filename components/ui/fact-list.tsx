import type { ReactNode } from "react"
import { Fragment } from "react"
/** Labels with their values. Line breaks in a value are kept. */
export const FactList = ({ rows }: { rows: readonly (readonly [label: string, value: ReactNode])[] }) => (
  <dl className="m-0 grid grid-cols-[fit-content(40%)_1fr] gap-x-4 gap-y-1">
    {rows.map(([label, value]) => (
      <Fragment key={label}>
        <dt className="text-ink-2">{label}</dt>
        <dd className="m-0 min-w-0 whitespace-pre-line break-words">{value}</dd>
      </Fragment>
    ))}
  </dl>
)
