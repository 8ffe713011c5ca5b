import { fileAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { actorId } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import type { Refusal } from "@/lib/kernel/outcome"
import { messageOfData } from "@/lib/kernel/sentence"
import { pastedFile } from "@/lib/kernel/sheets/list-files"
import { askedBy } from "@/lib/platform/asker"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { openNoticesOf } from "@/lib/session/unit-receipts/queries/open-notices"
import { answerableBy, headPageData, previewUpload } from "@/lib/session/unit-receipts/queries/units"
import { printReceipt } from "@/lib/session/unit-receipts/store/replies"
import { gonePage } from "../document"
import type { LinkContext } from "../sub-page"
import { subPage } from "../sub-page"
import { ownWords } from "../words"
import { HeadPart, LinesForm, MemberForm, MemberList, NoticeReplyForm, UploadForm } from "./parts"
/** The page of a liaison, or of a head of delegation. With `format`, the unit's receipt as a file. */
export const GET = route({}, async (request: Request, { params }: LinkContext) => {
  const { link } = await params
  const delegate = await delegateByToken(link)
  if (!delegate?.actsForUnit) return gonePage()
  const { eventId } = delegate
  const search = new URL(request.url).searchParams
  const words = await ownWords()
  const format = reportFormat.safeParse(search.get("format")).data
  if (format) {
    await askedBy(actorId(delegate))
    const file = await printReceipt(delegate, { eventId, unit: "", format }, { now: clock.now(), locale: words.locale })
    return file.ok ? fileAnswer(file.value) : gonePage()
  }
  const [own, pageData] = await Promise.all([answerableBy(delegate, eventId), headPageData(delegate)])
  const member = own?.members.find(({ id }) => id === search.get("person"))
  if (member) return subPage(link, words, member.name, search, <MemberForm link={link} words={words} member={member} />)
  return subPage(
    link,
    words,
    own ? listed(own.units, words.locale) : words.t("forUnit"),
    search,
    <>
      {pageData && (pageData.led || pageData.requests.length > 0 || !own) ? (
        <HeadPart link={link} words={words} pageData={pageData} />
      ) : null}
      {own &&
        (await openNoticesOf(eventId, own.members, clock.now())).map((notice) => (
          <NoticeReplyForm key={notice.id} link={link} words={words} notice={notice} />
        ))}
      {own ? <MemberList link={link} words={words} members={own.members} /> : null}
    </>,
  )
})

/** Reads a filled receipt and shows what it says. Nothing is written until that is confirmed. */
export const POST = route({ writes: true, bytes: 1_000_000 }, async (request: Request, { params }: LinkContext) => {
  const { link } = await params
  const delegate = await delegateByToken(link)
  if (!delegate?.actsForUnit) return gonePage()
  const form = await request.formData().catch(() => null)
  const chosen = form?.get("file")
  const text = form?.get("text")
  if (!(chosen instanceof File) && typeof text !== "string") return new Response(null, { status: 400 })
  await askedBy(actorId(delegate))
  const words = await ownWords()
  const t = wordsFor(words.locale, "unitReceipts")
  const inWords = ({ code, ...data }: Refusal): string =>
    messageOfData(
      words.refusals,
      code,
      Object.fromEntries(Object.entries(data).map(([key, value]) => [key, String(value)])),
    )
  const pasted = pastedFile(typeof text === "string" ? text : "", wordsFor(words.locale, "import")("paste.title"))
  const file = chosen instanceof File && chosen.size > 0 ? chosen : pasted
  const read = await previewUpload(delegate, delegate.eventId, file, words.locale)
  const { title, said, lines } = read.ok
    ? read.value
    : { title: t("unreadableFile"), said: [inWords(read.refusal)], lines: [] }
  return subPage(
    link,
    words,
    title,
    new URLSearchParams(),
    <>
      <p className="m-0 whitespace-pre-line">{said.join("\n")}</p>
      {lines.length > 0 ? (
        <LinesForm link={link} words={words} lines={lines} label={t("confirm")} />
      ) : (
        <UploadForm link={link} words={words} />
      )}
    </>,
  )
})
