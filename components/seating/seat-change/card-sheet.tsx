"use client"

import { useTranslations } from "next-intl"
import { List } from "@/components/ui/list/list"

/** 换牌单 for printing: the cards in walking order, with a box to tick. */
export function CardSheet({
  title,
  cards,
}: {
  title: string
  cards: readonly { id: string; name: string; way: string }[]
}) {
  const t = useTranslations("seatChange")
  return (
    <>
      <h1 className="m-0 mb-3 font-semibold font-serif text-[20px]">{t("list.sheet", { title })}</h1>
      <List
        fixed
        label={t("list.sheet", { title })}
        columns={[t("list.number"), { title: t("list.card"), className: "font-medium" }, t("list.way"), t("list.tick")]}
        rows={cards.map(({ id, name, way }, index) => ({
          key: id,
          cells: [
            index + 1,
            name,
            way,
            <span key="tick" aria-hidden="true">
              ☐
            </span>,
          ],
        }))}
      />
    </>
  )
}
