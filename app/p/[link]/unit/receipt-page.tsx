import { gonePage, htmlPage } from "@/app/_link/document"
import { ownWords } from "@/app/_link/words"
import { listed } from "@/lib/kernel/listed"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { loadUnitReceipt } from "@/lib/workflows/placeholders/queries"
import { OccasionCard } from "./occasion-card"

/** The read-only page of a unit that has given all its names. */
export async function receiptPage(token: string): Promise<Response> {
  const words = await ownWords()
  const receipt = await loadUnitReceipt(token, clock.now(), words.locale)
  if (!receipt) return gonePage()
  const { unit, occasion, names, seats, waiting } = receipt
  const t = wordsFor(words.locale, "placeholders")
  const { contactName, contactPhone } = occasion.event.settings
  const contact = `${contactName} ${contactPhone}`.trim()
  const seatLines = seats.map(({ name, seat, meeting }) =>
    [t("seatOf", { name, seat: seatWords(seat, wordsFor(words.locale, "changes")) }), meeting]
      .filter(Boolean)
      .join(" · "),
  )
  return htmlPage(
    { title: unit },
    <div className="flex flex-col gap-3 px-4 pt-3">
      <h1 className="m-0 break-words font-bold text-[1.3em]">{unit}</h1>
      <OccasionCard words={words} occasion={occasion} />
      {names.length > 0 ? (
        <p className="m-0 font-semibold">{t("given", { names: listed(names, words.locale) })}</p>
      ) : null}
      {seatLines.length > 0 && !occasion.isCalledOff ? (
        <p className="m-0 whitespace-pre-line">{seatLines.join("\n")}</p>
      ) : null}
      {occasion.isCalledOff || occasion.isOver || names.length + waiting === 0 ? null : (
        <p className="m-0">{waiting > 0 ? t("waiting", { count: waiting }) : t("thanks")}</p>
      )}
      {contact ? <p className="m-0">{wordsFor(words.locale, "notices")("meeting.contact", { contact })}</p> : null}
    </div>,
  )
}
