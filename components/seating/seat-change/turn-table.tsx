import { useTranslations } from "next-intl"
import { List } from "@/components/ui/list/list"
import type { SeatTurn } from "@/lib/seating/rules/change/change-over"

/** The seats of one area in walking order: the card to remove, the card to place, and a box to tick on paper. */
export function TurnTable({
  title,
  turn,
  seats,
  seat,
  names,
}: {
  title: string
  /** The two meetings, to distinguish this table from others. */
  turn: string
  seats: readonly SeatTurn[]
  seat: (seatId: string) => string
  names: ReadonlyMap<string, string>
}) {
  const t = useTranslations("seatChange")
  // On phones a card stands below the seat, and only where there is one.
  const card = { named: true, className: "max-sm:order-1 max-sm:w-full max-sm:empty:hidden" }
  const quiet = "ml-2 inline-block text-[14px] text-ink-2"
  return (
    <section className="border-line border-t">
      <h3 className="m-0 px-4 pt-3 pb-1 font-semibold text-[15px]">
        {title} <span className="font-normal text-[14px] text-ink-2 tabular-nums">{seats.length}</span>
      </h3>
      <List
        fixed
        label={`${turn} · ${title}`}
        columns={[
          { title: t("changeover.seat"), className: "whitespace-nowrap max-sm:flex-1" },
          { ...card, title: t("changeover.takeAway") },
          { ...card, title: t("changeover.put") },
          t("changeover.tick"),
        ]}
        rows={seats.map(({ seatId, away, put }) => ({
          key: seatId,
          cells: [
            seat(seatId),
            away && (
              <>
                {names.get(away.participationId)}
                <span className={quiet}>
                  {away.to === null ? t("changeover.gone") : t("changeover.to", { seat: seat(away.to) })}
                </span>
              </>
            ),
            put && (
              <>
                <b className="font-medium">{names.get(put.participationId)}</b>
                <span className={quiet}>
                  {put.from === null ? t("changeover.fresh") : t("changeover.from", { seat: seat(put.from) })}
                </span>
              </>
            ),
            <span key="tick" aria-hidden="true">
              ☐
            </span>,
          ],
        }))}
      />
    </section>
  )
}
