import type { ReactNode } from "react"
import { Inbox } from "@/components/session/itinerary/inbox"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { ReceiptForms } from "@/components/session/itinerary/receipt-forms"
import { PLAIN_BUTTON } from "@/components/ui/link-fields"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { inboxOf, planReceipt } from "@/lib/core/notices/queries/inbox"
import type { Home, OwnEvent } from "./data"
import { datedTitle } from "./series"

async function eventPart(event: OwnEvent, words: OwnWords, offersSeries: boolean): Promise<ReactNode> {
  const { link, delegate, part, ahead, choices } = event
  const { t, locale } = words
  const inbox = await inboxOf(delegate, locale)
  const mayAnswer = [...ahead, ...choices].some(({ bar }) => !bar)
  if (inbox.length === 0 && !mayAnswer) return null
  const { zone, title } = part.event
  const version = part.version?.number ?? 0
  const item = mayAnswer || event.repliesAsStaff ? planReceipt(inbox) : null
  return (
    <div key={link} className="flex flex-col gap-3">
      <h2 className="m-0 font-bold text-[1.1em]">
        {part.event.kind === "office" ? t("office") : datedTitle(part, locale, title)}{" "}
        {version === 0 || isSmallMeeting(part.event) ? null : (
          <small className="whitespace-nowrap font-normal text-ink-2">{t("version", { number: version })}</small>
        )}
      </h2>
      {item ? <ReceiptForms {...{ words, link, version, item, zone, offersSeries }} leave="choose" /> : null}
      {mayAnswer && !item ? (
        <a href={`/p/${link}?leave=choose`} className={PLAIN_BUTTON}>
          {t("receipt.leave")}
        </a>
      ) : null}
      {inbox.length > 0 ? <Inbox words={words} link={link} items={inbox} zone={zone} /> : null}
    </div>
  )
}

/** The reply and the notices of each event. Those to come stand before those that are over. */
export async function loadNoticeParts({ events, standing }: Home, words: OwnWords): Promise<ReactNode[]> {
  const sorted = events.toSorted((a, b) => Number(a.ahead.length === 0) - Number(b.ahead.length === 0))
  return (
    await Promise.all(sorted.map((event) => eventPart(event, words, Boolean(standing && event.part.seriesId))))
  ).filter(Boolean)
}
