import { classNames } from "@/components/ui/class-names"
import type { PersonLine } from "@/lib/core/contracts/person-lines"

export type WordedLine = Pick<PersonLine, "urgency"> & { readonly text: string; readonly href?: string }

const LOOKS = {
  now: { mark: "●", box: "border-seal bg-seal-soft font-bold text-[1.15em]" },
  late: { mark: "▲", box: "border-amber bg-amber-soft" },
  planned: { mark: "○", box: "border-line bg-white" },
} as const

/** What the person has to do or know, one sentence each. */
export function PersonLines({ label, lines }: { label: string; lines: readonly WordedLine[] }) {
  if (lines.length === 0) return null
  return (
    <ul aria-label={label} className="no-print m-0 mt-3 flex list-none flex-col gap-2 px-3">
      {lines.map(({ urgency, text, href }) => {
        const Line = href ? "a" : "p"
        return (
          <li key={text}>
            <Line
              href={href}
              className={classNames(
                "m-0 flex min-h-11 items-center gap-2 rounded-lg border px-3 py-1 text-ink leading-snug no-underline",
                LOOKS[urgency].box,
              )}
            >
              <span aria-hidden="true">{LOOKS[urgency].mark}</span>
              <span className="min-w-0 flex-1 break-words">{text}</span>
              {href ? <span aria-hidden="true">›</span> : null}
            </Line>
          </li>
        )
      })}
    </ul>
  )
}
