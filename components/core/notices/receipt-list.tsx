"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { PhoneToCall, type RevealAction } from "@/components/core/people-table/phone-to-call"
import { Badge, type Tone } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { List } from "@/components/ui/list/list"
import type { ReceiptPage } from "@/lib/core/notices/rules/receipt-page"
import type { ReceiptView } from "@/lib/core/notices/schema/receipt-view"
import { isMasked } from "@/lib/core/people/rules/masked-phone"
import type { Standing } from "@/lib/core/presence/rules/answer"
import { EnterDialog } from "./enter-dialog"
import { ReceiptFilter } from "./receipt-filter"
import type { EnterAction, ListedReceipt, NamedGroup } from "./types"

const TONES: Record<Standing, Tone> = {
  unanswered: "neutral",
  refused: "seal",
  attends: "pine",
  onLeave: "blue",
  substituted: "blue",
  asksLeave: "amber",
  asksSubstitute: "amber",
}

type Props = {
  view: ReceiptView
  list: ReceiptPage<ListedReceipt>
  groups: readonly NamedGroup[]
  /** The page has the guest list's totals, so the filter uses its words and repeats no count of replies. */
  isCountedAbove?: boolean
  eventId: string
  /** Null: the reader may not see phones. */
  reveal: RevealAction | null
  mayEnter: boolean
  enter: EnterAction
}

/** The recipients of a notice one page at a time, at first those who should be phoned. */
export function ReceiptList({ view, list, groups, isCountedAbove, eventId, reveal, mayEnter, enter }: Props) {
  const t = useTranslations("notices")
  const assembly = useAssembly()
  const showsGroups = assembly === "congress" || groups.some(({ id }) => id !== null)
  const [entering, setEntering] = useState<ListedReceipt | null>(null)
  return (
    <>
      <List
        label={t("list.title")}
        hint={t("list.search")}
        empty={t("list.empty")}
        paged={{ found: list.found, page: list.page, pages: list.pages, queryName: "search" }}
        filters={<ReceiptFilter view={view} counts={list.counts} groups={groups} isCountedAbove={isCountedAbove} />}
        columns={[
          { title: t("list.name"), className: "whitespace-nowrap font-medium" },
          ...(showsGroups
            ? [
                {
                  title: t("list.group", { assembly }),
                  className: "max-sm:flex-1 max-sm:basis-2/5 sm:whitespace-nowrap",
                },
              ]
            : []),
          ...(reveal ? [{ title: t("list.phone"), className: "whitespace-nowrap" }] : []),
          t("list.open"),
          { title: t("list.reach"), className: "whitespace-nowrap text-ink-2" },
          ...(mayEnter ? [{ title: t("list.enter"), actions: true, className: "ml-auto" }] : []),
        ]}
        rows={list.rows.map((row) => ({
          key: row.recipientId,
          cells: [
            <span key="name">
              {row.name} <span className="font-normal text-ink-2">{row.duty}</span>
            </span>,
            ...(showsGroups ? [row.groupName] : []),
            ...(reveal ? [<Phone key="phone" row={row} reveal={reveal} eventId={eventId} />] : []),
            <div key="standing">
              <Badge tone={TONES[row.standing]} mark>
                {t(`standing.${row.standing}`)}
              </Badge>
              <Remarks row={row} />
            </div>,
            <span key="reach">
              {t(`reach.${row.reach}`)} {row.read}
            </span>,
            <Button
              key="enter"
              size="sm"
              aria-label={`${t("list.enter")}: ${row.name}`}
              onClick={() => setEntering(row)}
            >
              {t("list.enter")}
            </Button>,
          ],
        }))}
      />
      {entering ? <EnterDialog row={entering} enter={enter} onClose={() => setEntering(null)} /> : null}
    </>
  )
}

function Phone({ row, reveal, eventId }: { row: ListedReceipt; reveal: RevealAction; eventId: string }) {
  if (row.phone === "") return "—"
  if (!isMasked(row.phone)) return <a href={`tel:${row.phone}`}>{row.phone}</a>
  return (
    <span className="-mx-2.5">
      <PhoneToCall reveal={reveal} eventId={eventId} id={row.participationId} name={row.name} masked={row.phone} />
    </span>
  )
}

function Remarks({ row }: { row: ListedReceipt }) {
  const t = useTranslations("notices")
  const remarks = [
    ...row.leave,
    row.answered,
    row.reason,
    row.substituteName === "" ? "" : `${row.substituteName} ${row.substitutePost}`,
    row.late ? t("list.late") : "",
    row.outdated,
    row.enteredBy === null ? "" : t("list.byPhone", { name: row.enteredBy }),
    row.approval,
    row.decisionNote,
  ].filter((remark) => remark !== "")
  return remarks.length === 0 ? null : <span className="ml-2 text-[13px] text-ink-2">{remarks.join(" · ")}</span>
}
