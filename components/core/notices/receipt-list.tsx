"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { PhoneToCall, type RevealAction } from "@/components/core/people-table/phone-to-call"
import { Badge, type Tone } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { Pager } from "@/components/ui/pager"
import { Scroller } from "@/components/ui/scroller"
import type { ReceiptPage } from "@/lib/core/notices/rules/receipt-page"
import { type ReceiptView, receiptQuery } from "@/lib/core/notices/schema/receipt-view"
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
  base: string
  view: ReceiptView
  list: ReceiptPage<ListedReceipt>
  groups: readonly NamedGroup[]
  eventId: string
  /** Null: the reader may not see phones. */
  reveal: RevealAction | null
  mayEnter: boolean
  enter: EnterAction
}

/** The recipients of a notice one page at a time, at first those who should be phoned. */
export function ReceiptList({ base, view, list, groups, eventId, reveal, mayEnter, enter }: Props) {
  const t = useTranslations("notices")
  const [entering, setEntering] = useState<ListedReceipt | null>(null)
  return (
    <>
      <ReceiptFilter base={base} view={view} counts={list.counts} found={list.found} groups={groups} />
      {list.rows.length === 0 ? <p className="m-0 px-4 py-4 text-ink-2">{t("list.empty")}</p> : null}
      {list.rows.length > 0 ? (
        <Scroller label={t("list.title")}>
          <table className="phone-rows sheet-table">
            <thead>
              <tr>
                <th scope="col">{t("list.name")}</th>
                <th scope="col">{t("list.group")}</th>
                {reveal ? <th scope="col">{t("list.phone")}</th> : null}
                <th scope="col">{t("list.open")}</th>
                <th scope="col">{t("list.reach")}</th>
                {mayEnter ? <th scope="col">{t("list.enter")}</th> : null}
              </tr>
            </thead>
            <tbody>
              {list.rows.map((row) => (
                <tr key={row.recipientId}>
                  <td className="whitespace-nowrap font-medium">
                    {row.name} <span className="font-normal text-ink-2">{row.duty}</span>
                  </td>
                  <td className="max-sm:flex-1 max-sm:basis-2/5 sm:whitespace-nowrap">{row.groupName}</td>
                  {reveal ? (
                    <td className="whitespace-nowrap">
                      {isMasked(row.phone) ? (
                        <span className="-mx-2.5">
                          <PhoneToCall
                            reveal={reveal}
                            eventId={eventId}
                            id={row.participationId}
                            name={row.name}
                            masked={row.phone}
                          />
                        </span>
                      ) : row.phone === "" ? (
                        "—"
                      ) : (
                        <a href={`tel:${row.phone}`}>{row.phone}</a>
                      )}
                    </td>
                  ) : null}
                  <td>
                    <Badge tone={TONES[row.standing]} mark>
                      {t(`standing.${row.standing}`)}
                    </Badge>
                    <Remarks row={row} />
                  </td>
                  <td className="whitespace-nowrap text-ink-2">
                    {t(`reach.${row.reach}`)} {row.read}
                  </td>
                  {mayEnter ? (
                    <td className="ml-auto">
                      <Button size="sm" aria-label={`${t("list.enter")}: ${row.name}`} onClick={() => setEntering(row)}>
                        {t("list.enter")}
                      </Button>
                    </td>
                  ) : null}
                </tr>
              ))}
            </tbody>
          </table>
        </Scroller>
      ) : null}
      {list.pages > 1 ? (
        <div className="flex px-4 py-3">
          <Pager page={list.page} pages={list.pages} address={`${base}${receiptQuery({ ...view, page: 1 })}`} />
        </div>
      ) : null}
      {entering ? <EnterDialog row={entering} enter={enter} onClose={() => setEntering(null)} /> : null}
    </>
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
    row.oldVersion === null ? "" : t("list.oldVersion", { number: row.oldVersion }),
    row.enteredBy === null ? "" : t("list.byPhone", { name: row.enteredBy }),
    row.decisionNote,
  ].filter((remark) => remark !== "")
  return remarks.length === 0 ? null : <span className="ml-2 text-[13px] text-ink-2">{remarks.join(" · ")}</span>
}
