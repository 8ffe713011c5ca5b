export type DisclosureLine = { readonly id: string; readonly at: string; readonly who: string; readonly what: string }

export function CopiesToDestroy({ lines }: { lines: readonly DisclosureLine[] }) {
  return (
    <ul className="m-0 mb-3 max-h-80 list-disc overflow-y-auto pl-5">
      {lines.map((line) => (
        <li key={line.id}>
          {line.at} {line.who} {line.what}
        </li>
      ))}
    </ul>
  )
}
