import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import { Badge } from "@/components/ui/badge"
import { EmptyState } from "@/components/ui/panel"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { loadOwnAttachments } from "@/lib/day/materials/queries/attachments"
import { ownNotes, readingOf } from "@/lib/day/materials/queries/reading"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayAndTime } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { takeForm } from "../forms/take-form"
import { AttachmentList } from "./attachment-list"
import { NoteList, pagePath, searchPart } from "./parts"

async function papersPage(link: string, search: URLSearchParams): Promise<Response> {
  const reader = await delegateByToken(link, "papers")
  if (!reader) return gonePage()
  const words = await ownWords()
  const t = wordsFor(words.locale, "materials")
  const { papers, zone } = await readingOf(reader, clock.now())
  const attached = await loadOwnAttachments(reader)
  return linkPage(
    { home: `/p/${link}`, title: t("reading.title"), ...resultIn(search, words) },
    <>
      {papers.length + attached.length === 0 ? (
        <EmptyState title={t("reading.none")}>{t("reading.noneLead")}</EmptyState>
      ) : null}
      {papers.length > 0 ? await searchPart({ link, words }, papers, search) : null}
      {[...groupedBy(papers, ({ meeting }) => meeting)].map(([meeting, own]) => (
        <section key={meeting} className="flex flex-col gap-2">
          <h2 className="m-0 font-semibold text-[1em]">{meeting || t("wholeEvent")}</h2>
          {own.map(({ id, title, agendaItem, version, pages, readUntil, isInternal }) => (
            <a
              key={id}
              href={pagePath(link, id, 1)}
              className="block break-words rounded-lg border border-line bg-white px-3 py-2 text-ink no-underline"
            >
              <span className="font-semibold">{title}</span>{" "}
              {isInternal ? <Badge tone="amber">{t("secrecies.internal")}</Badge> : null}
              <span className="block text-[0.9em] text-ink-2">
                {[
                  agendaItem,
                  t("versionOf", { number: version }),
                  t("pages", { count: pages }),
                  readUntil && t("reading.until", { time: dayAndTime(new Date(readUntil), zone, words.locale) }),
                ]
                  .filter(Boolean)
                  .join(" · ")}
              </span>
            </a>
          ))}
        </section>
      ))}
      {attached.map((own) => (
        <AttachmentList key={own.meeting.id} {...own} {...{ link, zone }} locale={words.locale} />
      ))}
      <NoteList link={link} words={words} notes={await ownNotes(reader)} papers={papers} />
    </>,
  )
}

/** The papers that the holder of the link may read or download now, and their notes. */
export const GET = route({}, async (request: Request, { params }: LinkContext) =>
  papersPage((await params).link, new URL(request.url).searchParams).catch(crashPage),
)

/** The longest note in Chinese, percent-encoded (bytes). */
const LARGEST = 30_000

/** Takes a note, and leads back to the `page` of the `paper` on which it was written, in the same `view`. */
export const POST = route({ writes: true, bytes: LARGEST }, async (request: Request, { params }: LinkContext) => {
  const search = new URL(request.url).searchParams
  const view = search.get("view") === "original" ? "/original" : ""
  const page = `/materials/${encodeURIComponent(search.get("paper") ?? "")}${view}?page=${Number(search.get("page")) || 1}&`
  const fields = async (): Promise<unknown> => Object.fromEntries(new URLSearchParams(await request.text()))
  return takeForm(request, { ...(await params), form: "save-note", page }, fields)
})
