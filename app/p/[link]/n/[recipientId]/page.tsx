import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { ownWords } from "@/app/_link/words"
import { LinkedText } from "@/components/session/itinerary/linked-text"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { ReadOnSight } from "@/components/session/itinerary/read-on-sight"
import { ReceiptForms } from "@/components/session/itinerary/receipt-forms"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { noticeOf } from "@/lib/core/notices/queries/inbox"
import { listed } from "@/lib/kernel/listed"
import { momentLabel, periodLabel } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { loadNoticeChanges } from "@/lib/session/itineraries/queries/notice-changes"
import { withPresentJoinDetails } from "@/lib/session/itineraries/queries/notice-text"
import type { OwnPart } from "@/lib/session/itineraries/queries/own"
import { changeWords } from "@/lib/session/itineraries/rules/change-words"
import { placeWords } from "@/lib/session/itineraries/rules/online"
import { ownLetter } from "@/lib/session/letters/queries"
import { scanOf } from "@/lib/session/letters/queries/scans"
import { letterVersion } from "@/lib/session/letters/schema/scan"
import { contactFor } from "@/lib/workflows/links/queries/contact"
import { loadStandingLink } from "@/lib/workflows/personal-page/queries/series"
import { ownPlan, requireDelegate } from "../../who"

type Props = { params: Promise<{ link: string; recipientId: string }> }

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { link, recipientId } = await params
  const delegate = await requireDelegate(link)
  const { locale, t } = await ownWords()
  return { title: (await noticeOf(delegate, recipientId, locale))?.title ?? t("inbox") }
}

/** When and where the person's meetings are as the plan stands now. The words of a session's publication do not say it. */
function WhenAndWhere({ words: { t, locale, changes }, part }: { words: OwnWords; part: OwnPart }) {
  const meetings = part.entries.filter(({ removed, cancelled }) => !removed && !cancelled)
  if (meetings.length === 0) return null
  const from = new Date(Math.min(...meetings.map(({ startsAt }) => Date.parse(startsAt))))
  const to = new Date(Math.max(...meetings.map(({ endsAt }) => Date.parse(endsAt))))
  const places = [...new Set(meetings.map((entry) => entry.venue || placeWords(entry, changes)))].filter(Boolean)
  return (
    <div className="mt-2">
      <p className="m-0">{t("when", { time: periodLabel(from, to, part.event.zone, locale) })}</p>
      {places.length > 0 ? <p className="m-0">{t("where", { place: listed(places, locale) })}</p> : null}
    </div>
  )
}

/** One notice. It counts as read once somebody has touched or scrolled it. */
export default async function NoticePage({ params }: Props) {
  const { link, recipientId } = await params
  const delegate = await requireDelegate(link)
  const words = await ownWords()
  const [item, part] = await Promise.all([noticeOf(delegate, recipientId, words.locale), ownPlan(delegate)])
  if (!item || !part) notFound()
  const { t } = words
  const { zone } = part.event
  const isOfVersion = item.kind === "PUBLISHED" && !isSmallMeeting(part.event)
  const isOfMeeting = item.kind === "PUBLISHED" && !isOfVersion
  const own = item.replacedById ? undefined : part.entries.find(({ removed, cancelled }) => !removed && !cancelled)
  const changes = isOfVersion ? await loadNoticeChanges(delegate, recipientId) : []
  const offersSeries = item.kind === "PUBLISHED" && Boolean(part.seriesId && (await loadStandingLink(delegate)))
  const letter = await ownLetter(delegate, recipientId)
  const contact = await contactFor(delegate.participationId)
  const scan = letter && (await scanOf(letterVersion(letter)))
  const setText = scan?.isRecord ? [{ id: "text", name: wordsFor(words.locale, "letters")("scan.text") }] : []
  const files = letter
    ? [{ id: "pdf", name: t("officialPaper", { number: letter.number }) }, ...setText, ...letter.files]
    : []
  return (
    <>
      <p className="m-0 px-4 pt-3">
        <a href={`/p/${link}`} className="inline-flex min-h-9 items-center text-blue">
          ← {t("back")}
        </a>
      </p>
      <article className="mx-3 mt-2 overflow-hidden rounded-lg border border-line bg-white">
        <div className="px-4 py-[0.8em]">
          <h1 className="m-0 font-bold font-serif text-[1.3em] leading-snug">{item.title}</h1>
          <p className="mt-1 mb-2 text-[0.85em] text-ink-2">{momentLabel(item.createdAt, zone, words.locale)}</p>
          {item.replacedById ? (
            <a
              href={`/p/${link}/n/${item.replacedById}`}
              className="mb-2 flex min-h-11 items-center font-bold text-seal underline"
            >
              {t("readNewer")}
            </a>
          ) : null}
          {/* The text is the same for all, and names the room. */}
          {isOfMeeting && own?.remote ? (
            <p className="mt-0 mb-2 font-bold">{t("where", { place: placeWords(own, words.changes) })}</p>
          ) : null}
          <div className="whitespace-pre-wrap break-words">
            <LinkedText text={isOfMeeting ? withPresentJoinDetails(item.body, own) : item.body} />
          </div>
          {isOfMeeting && own?.hidesJoining ? <p className="mt-2 mb-0">{t("joinByInvitation")}</p> : null}
          {changes.length > 0 ? (
            <ul className="mt-2 mb-0 pl-5">
              {[...new Set(changes.map((change) => changeWords(change, words.changes, zone, words.locale)))].map(
                (line) => (
                  <li key={line}>{line}</li>
                ),
              )}
            </ul>
          ) : isOfVersion ? (
            <WhenAndWhere words={words} part={part} />
          ) : null}
          {contact ? (
            <a href={`tel:${contact.phone.replace(/[^\d+]/g, "")}`} className="flex min-h-11 items-center text-blue">
              {t("ring", contact)}
            </a>
          ) : null}
          {files.map(({ id, name }) => (
            <a
              key={id}
              href={`/p/${link}/n/${recipientId}/files/${id}`}
              className="flex min-h-11 items-center break-all text-blue underline"
            >
              {name}
            </a>
          ))}
        </div>
        {item.readAt ? null : <ReadOnSight address={`/p/${link}/n/${recipientId}/read`}>{t("markRead")}</ReadOnSight>}
      </article>
      {item.wantsAnswer && !item.replacedById ? (
        <div className="m-3">
          <ReceiptForms
            {...{ words, link, item, zone, offersSeries }}
            version={part.version?.number ?? 0}
            leave={`copy:${recipientId}`}
          />
        </div>
      ) : null}
    </>
  )
}
