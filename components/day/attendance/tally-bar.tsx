import type { CSSProperties } from "react"
import { classNames } from "@/components/ui/class-names"
import type { Whereabouts } from "@/lib/day/attendance/rules/tally"
import type { HeadTally } from "@/lib/day/attendance/schema/head-count"

/** Each state has a pattern besides its colour. */
export const WHEREABOUTS_STYLES: Record<Whereabouts, CSSProperties> = {
  inside: { background: "#2f6b4f" },
  out: { background: "#c9ddd1", boxShadow: "inset 0 0 0 1px #2f6b4f" },
  excused: { background: "repeating-linear-gradient(45deg, #b67a0c 0 2px, #f8efdd 2px 5px)" },
  missing: { background: "#ffffff", boxShadow: "inset 0 0 0 2px #b3261e" },
}
export const ALL_WHEREABOUTS = ["inside", "out", "excused", "missing"] as const

/** All members as one bar. The figures stand beside it. */
export const TallyBar = ({ tally, className }: { tally: HeadTally; className: string }) => (
  <span aria-hidden="true" className={classNames("drawing flex overflow-hidden rounded-sm", className)}>
    {ALL_WHEREABOUTS.map((where) => (
      <span key={where} style={{ ...WHEREABOUTS_STYLES[where], flexGrow: tally[where] }} />
    ))}
  </span>
)
