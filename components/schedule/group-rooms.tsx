import type { ReactNode } from "react"

/** The groups of a slot with their rooms, collapsed inside the slot's line. */
export function GroupRooms({
  label,
  rows,
}: {
  label: string
  rows: readonly { id: string; group: ReactNode; room: ReactNode }[]
}): ReactNode {
  return (
    <details>
      <summary className="py-0.5 text-blue">{label}</summary>
      <dl className="m-0">
        {rows.map(({ id, group, room }) => (
          <div key={id} className="grid grid-cols-2 items-center gap-3 py-1">
            <dt>{group}</dt>
            <dd className="m-0">{room}</dd>
          </div>
        ))}
      </dl>
    </details>
  )
}
