import type { OwnWords } from "@/components/session/itinerary/own-words"
import { baseUrl } from "@/lib/platform/base-url"
import { LINK } from "./parts"

/** Links to subscribe to, and to download, the calendar below the address `home`. */
export function CalendarLinks({ home, words: { t } }: { home: string; words: OwnWords }) {
  const calendar = `${home}/calendar.ics`
  return (
    <p className="no-print m-0 flex flex-wrap">
      <a href={baseUrl().replace(/^https?/, "webcal") + calendar} className={LINK}>
        {t("subscribe")}
      </a>
      <a href={calendar} className={LINK}>
        {t("calendar")}
      </a>
    </p>
  )
}
