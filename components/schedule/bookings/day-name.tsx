import { useTranslations } from "next-intl"
import type { BoardDay } from "./types"

/** "1月12日 周二", with 休 or the name of the holiday on a day off. */
export function DayName({ day }: { day: BoardDay }) {
  const t = useTranslations("bookings")
  return (
    <>
      {day.label}
      {day.off ? <span className="ml-1 text-[12px] text-amber">{day.offName || t("board.off")}</span> : null}
    </>
  )
}
