import { answerForm, answerWithPage } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import { fileAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { actorId } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { pastedFile } from "@/lib/kernel/sheets/list-files"
import { askedBy } from "@/lib/platform/asker"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { previewUpload } from "@/lib/session/unit-receipts/queries/import"
import { openNoticesOf } from "@/lib/session/unit-receipts/queries/open-notices"
import { answerableBy, headPageData } from "@/lib/session/unit-receipts/queries/units"
import { printReceipt } from "@/lib/session/unit-receipts/store/replies"
import type { LinkContext } from "../context"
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
  if (member)
    return linkPage(
      { home: `/p/${link}`, title: member.name, ...resultIn(search, words) },
      <MemberForm link={link} words={words} member={member} />,
    )
  return linkPage(
    {
      home: `/p/${link}`,
      title: own ? listed(own.units, words.locale) : words.t("forUnit"),
      ...resultIn(search, words),
    },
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
  const pasted = pastedFile(typeof text === "string" ? text : "", wordsFor(words.locale, "import")("paste.title"))
  const file = chosen instanceof File && chosen.size > 0 ? chosen : pasted
  const read = await previewUpload(delegate, delegate.eventId, file, words.locale)
  const home = `/p/${link}`
  const uploadForm = <UploadForm link={link} words={words} text={typeof text === "string" ? text : ""} />
  if (!read.ok)
    return answerForm(request, read, {
      next: () => `${home}/unit`,
      again: (refused) => linkPage({ home, title: t("unreadableFile"), refused: refused.words }, uploadForm),
    })
  const { title, said, lines } = read.value
  const preview = await linkPage(
    { home, title },
    <>
      <p className="m-0 whitespace-pre-line">{said.join("\n")}</p>
      {lines.length > 0 ? <LinesForm link={link} lines={lines} label={t("confirm")} /> : uploadForm}
    </>,
  )
  return answerWithPage(request, preview)
})
