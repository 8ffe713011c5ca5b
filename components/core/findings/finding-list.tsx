import { useTranslations } from "next-intl"
import { SeverityBadge } from "@/components/core/severity/severity-badge"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { byCause } from "@/lib/core/findings/rules/groups"
import type { Cure, Finding } from "@/lib/core/findings/schema"
import { messageOfData } from "@/lib/kernel/sentence"
import { FirstFindings } from "./first-findings"
import { UnwaiveButton, WaiveButton, type WaiverActions } from "./waive-button"
import { WaivedBy, type Waiver } from "./waived-by"

/** A finding as text, with its best cure if one was computed. */
export type FindingLine = {
  readonly finding: Finding & { readonly waived: Waiver | null }
  readonly text: string
  readonly cure?: { readonly action: Cure["action"]; readonly path: string; readonly text: string } | null
}

type Props = {
  event: { readonly id: string; readonly zone: string }
  lines: readonly FindingLine[]
  /** Whether the user may apply cures. */
  editable?: boolean
  /** Explains each check where it first appears. */
  explained?: boolean
  /** Null when the user may not waive findings. */
  waiving: WaiverActions | null
}

/** Findings of any noun, one per line: severity, sentence, a link to fix it, and waiving it with a reason. */
export function FindingList({ event, lines, editable = false, explained = false, waiving }: Props) {
  const seen = new Set<string>()
  return (
    <FirstFindings
      items={byCause(lines, ({ finding }) => finding).map(([line, ...alike]) => {
        if (!line) return null
        const { code, key } = line.finding
        const isFirst = !seen.has(code)
        seen.add(code)
        return (
          <Line
            key={key}
            event={event}
            line={line}
            alike={alike.length}
            editable={editable}
            explained={explained && isFirst}
            waiving={waiving}
          />
        )
      })}
    />
  )
}

function Line({
  event,
  line,
  alike,
  editable,
  explained,
  waiving,
}: Omit<Props, "lines"> & { line: FindingLine; alike: number }) {
  const t = useTranslations("findings")
  const { finding, text, cure } = line
  const { waived } = finding
  const taken = editable && cure ? cure : null
  const waiver = waiving && { eventId: event.id, findingKey: waived?.findingKey ?? finding.key, text, actions: waiving }
  return (
    <li className="flex flex-wrap items-start gap-x-3 gap-y-1 border-line-2 border-b px-4 py-3 last:border-b-0">
      {waived ? <Badge>{t("waived")}</Badge> : <SeverityBadge severity={finding.severity} />}
      <div className={waived ? "min-w-0 flex-1 text-ink-2" : "min-w-0 flex-1"} style={{ flexBasis: 260 }}>
        <div>{text}</div>
        {alike > 0 ? (
          <Link
            href={`/events/${event.id}/readiness?${new URLSearchParams({ cause: finding.cause ?? "" })}#details`}
            className="inline-block py-0.5 text-[14px] text-blue underline"
          >
            {t("alike", { count: alike })}
          </Link>
        ) : null}
        {explained ? <div className="text-[14px] text-ink-2">{messageOfData(t, `explain.${finding.code}`)}</div> : null}
        {cure ? <div className="text-[14px] text-ink-2">{cure.text}</div> : null}
        {waived ? (
          <div className="text-[14px]">
            <WaivedBy waiver={waived} zone={event.zone} />
          </div>
        ) : null}
      </div>
      {waived ? null : (
        <Link
          href={`/events/${event.id}/${taken?.path ?? finding.mendPath}`}
          className="inline-flex min-h-7 items-center text-blue"
        >
          {taken ? t(`cures.${taken.action}`) : messageOfData(t, `mend.${finding.mendedAt}`)}
        </Link>
      )}
      {waiver ? waived ? <UnwaiveButton {...waiver} /> : <WaiveButton {...waiver} /> : null}
    </li>
  )
}
