import { answerForm, answerWithPage, type RefusedForm } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { tabsBelow } from "@/app/_link/tabs"
import { ownWords, resultIn } from "@/app/_link/words"
import { fileAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { mayBeRepresented } from "@/lib/core/presence/rules/answer"
import { actorId, type LinkHolder } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { pastedFile } from "@/lib/kernel/sheets/list-files"
import { askedBy } from "@/lib/platform/asker"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { withPresentJoinDetails } from "@/lib/session/itineraries/queries/notice-text"
import { previewUpload } from "@/lib/session/unit-receipts/queries/import"
import { openNoticesOf } from "@/lib/session/unit-receipts/queries/open-notices"
import { awaitsConfirming, replyMarksOf } from "@/lib/session/unit-receipts/queries/unit-page"
import { answerableBy, headPageData } from "@/lib/session/unit-receipts/queries/units"
import { printReceipt } from "@/lib/session/unit-receipts/store/replies"
import { loadLinkPlaces } from "@/lib/workflows/placeholders/queries/link-places"
import { loadCurrentOccasion } from "@/lib/workflows/placeholders/queries/unit-link"
import { OccasionCard } from "./occasion-card"
import { HeadPart, LinesForm, MemberForm, MemberList, NoticeReplyForm, type UnitPlace, UploadForm } from "./parts"
import { PlacesForm } from "./places-form"

/** Who has opened the page: an event's liaison or head by their personal link, or a unit by its standing link. */
export type UnitReader = UnitPlace & { readonly actor: LinkHolder; readonly eventId: string; readonly home: string }

export const UNIT_ROUTE_LIMITS = { writes: true, bytes: 1_000_000 } as const

/** The page of a unit's receipt. With `format`, the receipt as a file. */
export async function unitPage(at: UnitReader, request: Request, refused?: RefusedForm): Promise<Response> {
  const { actor, eventId, home } = at
  const search = new URL(request.url).searchParams
  const words = await ownWords()
  const format = reportFormat.safeParse(search.get("format")).data
  if (format) {
    await askedBy(actorId(actor))
    const file = await printReceipt(actor, { eventId, unit: "", format }, { now: clock.now(), locale: words.locale })
    return file.ok ? fileAnswer(file.value) : gonePage()
  }
  const [own, head] = await Promise.all([
    answerableBy(actor, eventId),
    actor.kind === "delegate" ? headPageData(actor) : null,
  ])
  // A link without tabs has no other page to go back to.
  const frame = {
    home,
    eventId,
    back: (await tabsBelow(home)) ? undefined : null,
    ...(refused ? { refused: refused.words } : resultIn(search, words)),
  }
  const headPart =
    head && (head.led || head.requests.length > 0 || !own) ? (
      <HeadPart link={home.slice("/p/".length)} words={words} pageData={head} />
    ) : null
  if (!own) return actor.kind === "delegate" ? linkPage({ ...frame, title: words.t("forUnit") }, headPart) : gonePage()
  const { event } = own
  const members = own.members.filter(({ awaitsName }) => !awaitsName)
  const [current, marks] = await Promise.all([loadCurrentOccasion(event, own, clock.now()), replyMarksOf(members)])
  const { notice } = current
  const isBySlip = actor.kind === "delegate" && actor.bySlip
  const occasion =
    notice && isBySlip ? { ...current, notice: { ...notice, body: withPresentJoinDetails(notice.body) } } : current
  const title = listed(own.units, words.locale)
  const seen = own.members.length > members.length ? <span hidden data-seen={`tab=unit&event=${eventId}`} /> : null
  if (occasion.isCalledOff)
    return linkPage(
      { ...frame, title },
      <>
        {seen}
        <OccasionCard words={words} occasion={occasion} />
      </>,
    )
  const member = members.find(({ id }) => id === search.get("person"))
  if (member && !occasion.isOver)
    return linkPage(
      { ...frame, title: member.name, back: { href: at.page } },
      <>
        <OccasionCard words={words} occasion={{ ...occasion, notice: null }} />
        <MemberForm
          {...{ at, words, member, occasion }}
          represented={mayBeRepresented(member.category, own.gathering)}
        />
      </>,
    )
  const unitPlaces = await loadLinkPlaces(actor, eventId, clock.now())
  // A small meeting asks nothing else of a named place, unless its answer is open.
  const others = members.filter(
    (other) =>
      !isSmallMeeting(event) ||
      other.standing === "unanswered" ||
      awaitsConfirming(other, marks) ||
      unitPlaces.every(({ id }) => id !== other.id),
  )
  const hasMoved = members.some((other) => awaitsConfirming(other, marks))
  return linkPage(
    { ...frame, title },
    <>
      {seen}
      {headPart}
      <OccasionCard {...{ words, occasion, hasMoved }} />
      <PlacesForm {...{ at, words, refused }} places={unitPlaces} isClosed={occasion.isOver} />
      {(await openNoticesOf(eventId, members, clock.now())).map((notice) => (
        <NoticeReplyForm key={notice.id} {...{ at, words, notice }} />
      ))}
      {occasion.isOver || others.length === 0 ? null : (
        <MemberList {...{ at, words, marks }} members={others} hasFiles={mayTakeFiles(actor)} />
      )}
    </>,
  )
}

/** Reads a filled receipt and shows what it says. Nothing is written until that is confirmed. */
export async function previewPage(at: UnitReader, request: Request): Promise<Response> {
  const { actor, eventId, home } = at
  const form = await request.formData().catch(() => null)
  const chosen = form?.get("file")
  const text = form?.get("text")
  if (!(chosen instanceof File) && typeof text !== "string") return new Response(null, { status: 400 })
  await askedBy(actorId(actor))
  const words = await ownWords()
  const t = wordsFor(words.locale, "unitReceipts")
  const pasted = pastedFile(typeof text === "string" ? text : "", wordsFor(words.locale, "import")("paste.title"))
  const file = chosen instanceof File && chosen.size > 0 ? chosen : pasted
  const read = await previewUpload(actor, eventId, file, words.locale)
  const uploadForm = <UploadForm at={at} words={words} text={typeof text === "string" ? text : ""} />
  if (!read.ok)
    return answerForm(request, read, {
      next: () => at.page,
      again: (refused) => linkPage({ home, eventId, title: t("unreadableFile"), refused: refused.words }, uploadForm),
    })
  const { title, said, lines } = read.value
  const preview = await linkPage(
    { home, eventId, title },
    <>
      <p className="m-0 whitespace-pre-line">{said.join("\n")}</p>
      {lines.length > 0 ? <LinesForm at={at} lines={lines} label={t("confirm")} source="file" /> : uploadForm}
    </>,
  )
  return answerWithPage(request, preview)
}
