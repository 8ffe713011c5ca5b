import { ItemBadge, LAMP_INK } from "@/components/follow-up/state-badge"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import type { Paged } from "@/components/ui/list/tools"
import { isDueToLookAgain, type Line } from "@/lib/follow-up/follow-up/rules/figures"
import {
  dayText,
  firstDueText,
  lampText,
  sourceText,
  stateText,
  type Wording,
} from "@/lib/follow-up/follow-up/rules/words"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"
import { useWording } from "./wording"

const SECOND = "block text-ink-2 text-sm"

/** What the deadline's cell says besides the lamp. */
function remarksOf(line: Line, words: Wording): string[] {
  const { t, today } = words
  return [
    firstDueText(line, words),
    line.askedDue ? t("asksFor", { day: dayText(line.askedDue, words) }) : "",
    line.ending ? t(`figures.${line.ending}`) : "",
    isDueToLookAgain(line, today) ? t("lookAgainDue") : "",
  ].filter(Boolean)
}

function ownerText({ state, owner, helpers }: Line, { t }: Wording): string {
  const silent = helpers.filter(({ due, answeredOn }) => due && !answeredOn).length
  const isWaiting = state === "assigned" || state === "accepted"
  return [
    owner,
    state === "assigned" && t("unaccepted"),
    isWaiting && silent > 0 && t("opinionsMissing", { count: silent }),
  ]
    .filter(Boolean)
    .join(" · ")
}

type Props = {
  lines: readonly Line[]
  today: string
  empty: string
  /** Where a title leads, if not to the item's own page. */
  hrefOf?: (id: string) => string
  chosen?: string
  /** A further line under a title. */
  newsOf?: (line: Line) => string
  /** The lines are one page of the ledger. */
  paged?: Paged
}

/** Items with their colours and the reasons for them. */
export function LineTable({ lines, today, empty, hrefOf = itemPath, chosen, newsOf, paged }: Props) {
  const words = useWording(today)
  const { t } = words
  const rows = lines.map((line) => ({
    key: line.id,
    className: line.id === chosen ? "bg-paper-2" : undefined,
    values: [stateText(line, t), undefined, undefined, line.due],
    cells: [
      <ItemBadge key="state" line={line} t={t} />,
      <div key="matter">
        <Link
          href={hrefOf(line.id)}
          scroll={chosen === undefined}
          aria-current={line.id === chosen ? "true" : undefined}
          className="inline-block min-h-6 font-semibold text-ink no-underline hover:underline"
        >
          {line.title}
        </Link>
        <span className={SECOND}>{sourceText(line, t)}</span>
        {newsOf ? <span className="block whitespace-pre-line text-sm">{newsOf(line)}</span> : null}
      </div>,
      <div key="doers">
        {line.unit}
        <span className={SECOND}>{ownerText(line, words)}</span>
      </div>,
      <div key="due">
        {dayText(line.due, words)}
        {line.lamp ? (
          <span className={`block text-sm ${LAMP_INK[line.lamp.colour]}`}>{lampText(line.lamp, t)}</span>
        ) : null}
        {remarksOf(line, words).map((remark) => (
          <span key={remark} className={SECOND}>
            {remark}
          </span>
        ))}
      </div>,
    ],
  }))
  const columns = (["state", "matter", "doers", "due"] as const).map((column) => t(`columns.${column}`))
  return (
    <List label={t("title")} columns={columns} rows={rows} empty={empty} paged={paged} hint={paged && t("search")} />
  )
}
