import { useTranslations } from "next-intl"
import { Scroller } from "@/components/ui/scroller"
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
  const cell = "border-line-2 border-t px-2 py-1 text-left align-baseline first:pl-4 sm:px-4"
  const head = `${cell} whitespace-nowrap font-medium text-[14px] text-ink-2`
  // On phones below the seat, and only where there is a card.
  const cardCell = (card: unknown) => `${cell} ${card ? "max-sm:order-1 max-sm:w-full" : "max-sm:hidden"}`
  const quiet = "ml-2 inline-block text-[14px] text-ink-2"
  return (
    <section className="border-line border-t">
      <h3 className="m-0 px-4 pt-3 pb-1 font-semibold text-[15px]">
        {title} <span className="font-normal text-[14px] text-ink-2 tabular-nums">{seats.length}</span>
      </h3>
      <Scroller label={`${turn} · ${title}`}>
        <table className="phone-rows w-full border-collapse tabular-nums">
          <thead>
            <tr>
              <th className={head}>{t("changeover.seat")}</th>
              <th className={head}>{t("changeover.takeAway")}</th>
              <th className={head}>{t("changeover.put")}</th>
              <th className={head}>{t("changeover.tick")}</th>
            </tr>
          </thead>
          <tbody>
            {seats.map((turned) => (
              <tr key={turned.seatId}>
                <th scope="row" className={`${cell} whitespace-nowrap font-normal max-sm:flex-1`}>
                  {seat(turned.seatId)}
                </th>
                <td className={cardCell(turned.away)} data-column={t("changeover.takeAway")}>
                  {turned.away ? (
                    <>
                      {names.get(turned.away.participationId)}
                      <span className={quiet}>
                        {turned.away.to === null
                          ? t("changeover.gone")
                          : t("changeover.to", { seat: seat(turned.away.to) })}
                      </span>
                    </>
                  ) : (
                    "—"
                  )}
                </td>
                <td className={cardCell(turned.put)} data-column={t("changeover.put")}>
                  {turned.put ? (
                    <>
                      <b className="font-medium">{names.get(turned.put.participationId)}</b>
                      <span className={quiet}>
                        {turned.put.from === null
                          ? t("changeover.fresh")
                          : t("changeover.from", { seat: seat(turned.put.from) })}
                      </span>
                    </>
                  ) : (
                    "—"
                  )}
                </td>
                <td className={cell}>
                  <span aria-hidden="true">☐</span>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
    </section>
  )
}
