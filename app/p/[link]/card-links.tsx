import type { OwnWords } from "@/components/session/itinerary/own-words"

const cell =
  "flex min-h-12 flex-1 items-center justify-center border-line-2 border-r px-2 text-center text-ink no-underline last:border-r-0 hover:bg-paper-2"

/** The calendar, to subscribe to or as a file, and the phone number for questions. */
export function CardLinks({
  words: { t },
  link,
  host,
  contactName,
  contactPhone,
}: {
  words: OwnWords
  link: string
  /** Host and port of the product, for the calendar program. */
  host: string
  contactName: string
  contactPhone: string
}) {
  const calendar = `/p/${link}/calendar.ics`
  return (
    <div className="no-print flex flex-wrap border-line-2 border-t">
      <a href={`webcal://${host}${calendar}`} className={cell}>
        {t("subscribe")}
      </a>
      <a href={calendar} className={cell}>
        {t("calendar")}
      </a>
      {contactPhone === "" ? null : (
        <a href={`tel:${contactPhone.replace(/[^\d+]/g, "")}`} className={cell}>
          {t("contact", { name: contactName || contactPhone })}
        </a>
      )}
    </div>
  )
}
