import type { Say } from "next-intl"
import type { Participant } from "@/lib/core/people/schema"
import type { Locale } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { type CostFigures, type CostLine, type CostPart, QUOTA_PARTS } from "../schema"
import { againstQuota, fenIn, officeFenOf } from "./sums"

/** A figure or its label, with the mark of an estimate if it is one. */
export const markedEstimate = (text: string, estimated: boolean | undefined, t: Say<"costs">): string =>
  estimated ? t("estimates.marked", { text }) : text

/** What a line is for, and how much of it: "云溪宾馆", "45 间夜". */
export const lineWords = (
  { part, kind, title, quantity, estimated }: CostLine,
  t: Say<"costs">,
): [what: string, amount: string] => [
  part === "collected" || kind === "unchecked"
    ? title
    : markedEstimate(t(`lines.${kind}`, { title }), estimated || kind === "unbooked", t),
  kind === "item" || kind === "correction" || kind === "unchecked" ? "" : t(`quantities.${kind}`, { count: quantity }),
]

/** The lines by part. Subsidies are one line, which names nobody. */
export function shownLines(lines: readonly CostLine[], parts: readonly CostPart[], t: Say<"costs">): CostLine[] {
  return parts.flatMap((part): CostLine[] => {
    const own = lines.filter((line) => line.part === part && line.kind !== "unchecked")
    if (part !== "subsidy" || own.length === 0) return own
    const quantity = own.reduce((days, line) => days + line.quantity, 0)
    const title = t("subsidies.people", { count: new Set(own.map(({ participationId }) => participationId)).size })
    return [
      {
        part,
        kind: "subsidy",
        title,
        quantity,
        fen: fenIn(own, [part]),
        estimated: own.some((line) => line.estimated),
      },
    ]
  })
}

/** The sums of a budget or a settlement, each under its heading, in fen. Null: there is no such figure. */
export function sumRows(figures: CostFigures, t: Say<"costs">): { key: string; label: string; fen: number | null }[] {
  const { capped, ceiling, over } = againstQuota(figures)
  const ofPart = (part: CostPart) => ({ key: part, label: t(`parts.${part}`), fen: fenIn(figures.lines, [part]) })
  return [
    ...QUOTA_PARTS.map(ofPart),
    { key: "capped", label: t("sums.capped"), fen: capped },
    { key: "ceiling", label: t("sums.ceiling"), fen: ceiling },
    { key: "left", label: t("sums.left"), fen: ceiling === null || over > 0 ? null : ceiling - capped },
    { key: "over", label: t("sums.over"), fen: over > 0 ? over : null },
    ofPart("outside"),
    ofPart("subsidy"),
    { key: "all", label: t("sums.all"), fen: officeFenOf(figures.lines) },
  ]
}

/** Whether the row of a summary with this key is shown: an overrun or a cost beside the quota only where one of its columns has one. */
export const isShownSum = (key: string, columns: readonly CostFigures[]): boolean =>
  key === "outside"
    ? columns.some(({ lines }) => lines.some(({ part }) => part === key))
    : key !== "over" || columns.some((figures) => againstQuota(figures).over > 0)

export type SubsidyRow = {
  id: string
  name: string
  group: string
  days: number
  correctedFen: number
  fen: number
  estimated?: boolean
}

/** One row for each deputy, with their corrections. Somebody who has left the list keeps the name that was signed. */
export function subsidyRows(
  lines: readonly CostLine[],
  participants: readonly Pick<Participant, "id" | "name" | "groupName">[],
): SubsidyRow[] {
  const listed = new Map(participants.map((person) => [person.id, person]))
  const rows = new Map<string, SubsidyRow>()
  for (const { part, kind, title, quantity, fen, estimated, participationId: id } of lines) {
    if (part !== "subsidy" || !id) continue
    const { name = kind === "subsidy" ? title : "", groupName: group = "" } = listed.get(id) ?? {}
    const row = rows.get(id) ?? { id, name, group, days: 0, correctedFen: 0, fen: 0, estimated }
    const correctedFen = row.correctedFen + (kind === "correction" ? fen : 0)
    rows.set(id, { ...row, days: row.days + quantity, correctedFen, fen: row.fen + fen })
  }
  return [...rows.values()]
}

/** That the hotels' bills are no longer what was settled, and by how much. */
export const billDiffersText = (fen: number, t: Say<"costs">, locale: Locale): string =>
  t("bill.differs", { more: String(fen > 0), amount: yuanText(Math.abs(fen), locale, { withFen: true }) })

/** That the trips no longer cost what was settled, and by how much. "" while they do. */
export const faresDifferText = (fen: number, t: Say<"costs">, locale: Locale): string =>
  fen === 0
    ? ""
    : t("fares.differ", { more: String(fen > 0), amount: yuanText(Math.abs(fen), locale, { withFen: true }) })
