import type { ReactNode } from "react"
import { Panel } from "@/components/ui/panel"
import { type FindingLine, FindingList } from "./finding-list"
import type { WaiverActions } from "./waive-button"

/** Findings of an event in a panel: what, why, where to fix it, and waiving it. Waived ones come last. */
export function FindingsPanel({
  event,
  lines,
  waiving,
  title,
  aside,
  empty,
}: {
  event: { id: string; zone: string }
  lines: readonly FindingLine[]
  /** Null when the user may not waive findings. */
  waiving: WaiverActions | null
  title: string
  aside?: ReactNode
  empty?: ReactNode
}) {
  const sorted = [...lines.filter(({ finding }) => !finding.waived), ...lines.filter(({ finding }) => finding.waived)]
  return (
    <Panel title={title} aside={aside}>
      {empty}
      <FindingList event={event} lines={sorted} explained waiving={waiving} />
    </Panel>
  )
}
