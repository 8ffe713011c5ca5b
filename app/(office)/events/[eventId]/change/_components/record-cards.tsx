import { useLocale, useTranslations } from "next-intl"
import type { ReactElement } from "react"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import { StripView } from "./row-strip"

type Card = ChangeRecord["seats"][number]["cards"][number]

type Props = {
  seats: ChangeRecord["seats"][number]
  zone: string
  /** The cards are listed on request: on a phone the row says enough. */
  folded: boolean
}

/** The cards of one meeting in walking order, old → new, with the rostrum row if one changes. */
export function RecordCards({ seats, zone, folded }: Props) {
  const locale = useLocale() as Locale
  const { title, startsAt, strip, cards } = seats
  return (
    <div className="py-1.5">
      <b className="font-medium">{title}</b>{" "}
      <span className="text-[14px] text-ink-2">{startsAt ? dayLabel(new Date(startsAt), zone, locale) : ""}</span>
      <CardMoves {...{ strip, cards, folded }} label={title} />
    </div>
  )
}

type MovesProps = Pick<Props["seats"], "strip" | "cards"> & { label: string; folded: boolean }

export function CardMoves({ strip, cards, label, folded }: MovesProps): ReactElement {
  const t = useTranslations("lateChange")
  return (
    <>
      {strip ? <StripView strip={strip} label={label} /> : null}
      <details open={!folded}>
        <summary className="min-h-7 text-[14px] text-blue">{t("record.cards", { count: cards.length })}</summary>
        <ol className="m-0 mt-1 flex list-none flex-wrap gap-x-5 gap-y-0.5 p-0 text-[14px]">
          {cards.map((card) => (
            <li key={card.participationId}>
              {card.name} <SeatOf seat={card.from} none={t("empty")} /> → <SeatOf seat={card.to} none={t("removed")} />
            </li>
          ))}
        </ol>
      </details>
    </>
  )
}

function SeatOf({ seat, none }: { seat: Card["from"]; none: string }) {
  const t = useTranslations("changes")
  return <span className="text-ink-2">{seat ? seatWords(seat, t) : none}</span>
}
