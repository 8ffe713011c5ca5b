"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { SelectField } from "@/components/ui/field"
import type { ReplyState } from "@/lib/core/guest-list/schema"
import { RECEIPT_LISTS, type ReceiptList, type ReceiptView } from "@/lib/core/notices/schema/receipt-view"
import type { NamedGroup } from "./types"

type Props = {
  view: ReceiptView
  counts: Readonly<Record<ReceiptList, number>>
  groups: readonly NamedGroup[]
  isCountedAbove?: boolean
}

const REPLIES: Partial<Record<ReceiptList, ReplyState>> = {
  openOnly: "NONE",
  askedOnly: "ASKED",
  awayOnly: "DECLINED",
  attendsOnly: "COMING",
}

/** The fields that choose which recipients are shown. */
export function ReceiptFilter({ view, counts, groups, isCountedAbove }: Props) {
  const t = useTranslations("notices")
  const assembly = useAssembly()
  const ofGuests = useTranslations("guestList")
  const labelOf = (list: ReceiptList): string => {
    const reply = isCountedAbove && REPLIES[list]
    return reply ? ofGuests(`reply.${reply}`) : t(`list.${list}`, { count: counts[list] })
  }
  return (
    <>
      <SelectField hideLabel label={t("list.filter")} name="list" defaultValue={view.list}>
        {RECEIPT_LISTS.map((list) => (
          <option key={list} value={list}>
            {labelOf(list)}
          </option>
        ))}
      </SelectField>
      {groups.length > 1 ? (
        // Chosen in the overview of the delegations too.
        <SelectField
          key={view.group}
          hideLabel
          label={t("list.group", { assembly })}
          name="group"
          defaultValue={view.group}
        >
          <option value="">{t("list.everyGroup", { assembly })}</option>
          {groups.map(({ id, name }) => (
            <option key={id} value={id ?? "-"}>
              {name || t("noGroup")}
            </option>
          ))}
        </SelectField>
      ) : null}
    </>
  )
}
