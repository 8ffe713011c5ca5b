import type { ReactNode } from "react"
import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { Badge } from "@/components/ui/badge"
import { LongText, Send } from "@/components/ui/link-fields"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { type OwnNote, type OwnPaper, ownNotes, readingOf } from "@/lib/day/materials/queries/reading"
import { hasText } from "@/lib/day/materials/rules/text/parts"
import { MATERIAL_LIMITS } from "@/lib/day/materials/schema"
import type { PaperText } from "@/lib/day/materials/schema/text"
import { storedText } from "@/lib/day/materials/store/text"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { BUTTON, INPUT, NoteList, type PaperView, paperPath, searchPart } from "../parts"

export type PaperContext = { params: Promise<{ link: string; materialId: string }> }

/** A paper that the holder of a link may read now, at the page that the address names. */
export type OpenPaper = {
  readonly link: string
  readonly words: OwnWords
  readonly search: URLSearchParams
  readonly paper: OwnPaper
  readonly text: PaperText
  readonly page: number
  readonly readerName: string
  readonly watermark: string
  readonly notes: readonly OwnNote[]
}

const frameOf = (link: string, { locale }: OwnWords) => ({
  home: `/p/${link}`,
  back: { href: `/p/${link}/materials`, label: wordsFor(locale, "materials")("reading.title") },
})

/** The same answer for a paper that does not exist and for one that is somebody else's. */
export function closedPage(link: string, words: OwnWords, kind: "reading" | "attachments"): Promise<Response> {
  const t = wordsFor(words.locale, "materials")
  return linkPage(
    { ...frameOf(link, words), title: t(`${kind}.closed`), status: 404 },
    <p className="m-0 text-ink-2">{t(`${kind}.closedLead`)}</p>,
  )
}

/** Every view of a paper is opened here, so that one right holds for all. */
export function withOpenPaper(
  request: Request,
  { params }: PaperContext,
  show: (open: OpenPaper) => Promise<Response>,
): Promise<Response> {
  const answer = async (): Promise<Response> => {
    const { link, materialId } = await params
    const reader = await delegateByToken(link, "papers")
    if (!reader) return gonePage()
    const words = await ownWords()
    const { papers, watermark } = await readingOf(reader, clock.now())
    const paper = papers.find(({ id }) => id === materialId)
    if (!paper) return closedPage(link, words, "reading")
    const search = new URL(request.url).searchParams
    const page = Math.min(paper.pages, Math.max(1, Math.trunc(Number(search.get("page"))) || 1))
    const [text, notes] = await Promise.all([storedText(paper.fileId), ownNotes(reader, paper.id)])
    return show({ link, words, search, paper, text, page, notes, watermark, readerName: reader.name })
  }
  return answer().catch(crashPage)
}

/** It is a form, because the page's script keeps the field `page` up to date while it turns pictures. */
function ViewSwitch({ open: { link, words, paper, page }, view }: { open: OpenPaper; view: PaperView }) {
  const t = wordsFor(words.locale, "materials")
  return (
    <form className="flex overflow-hidden rounded-md border border-line">
      <input type="hidden" name="page" value={page} />
      {(["text", "original"] as const).map((option) => (
        <button
          key={option}
          type="submit"
          formAction={paperPath(link, paper.id, option)}
          aria-pressed={option === view}
          className={`min-h-11 whitespace-nowrap px-3 ${option === view ? "bg-ink text-white" : "bg-white text-ink"}`}
        >
          {t(`reading.views.${option}`)}
        </button>
      ))}
    </form>
  )
}

/** The page around a view: the way back beside the switch, the title, and what this version has changed. */
export function paperPage(open: OpenPaper, view: PaperView, content: ReactNode): Promise<Response> {
  const { link, words, search, paper, text } = open
  const t = wordsFor(words.locale, "materials")
  const { home, back } = frameOf(link, words)
  const heading = (
    <span className="block text-center font-serif leading-snug">
      {paper.title} {paper.isInternal ? <Badge tone="amber">{t("secrecies.internal")}</Badge> : null}
    </span>
  )
  return linkPage(
    { home, back: null, title: paper.title, heading, wide: view === "original", ...resultIn(search, words) },
    <>
      <div className="order-first flex flex-wrap items-center justify-between gap-2 text-[0.9em]">
        <a href={back.href} className="inline-flex min-h-11 items-center text-blue">
          ← {back.label}
        </a>
        {hasText(text) ? <ViewSwitch open={open} view={view} /> : null}
      </div>
      {paper.version > 1 ? (
        <p className="m-0 text-center text-[0.8em] text-ink-2">
          {t("versionOf", { number: paper.version })} · {paper.changes}
        </p>
      ) : null}
      {content}
    </>,
  )
}

export const noteOf = ({ notes, paper, page }: OpenPaper): OwnNote | undefined =>
  notes.find((note) => note.version === paper.version && note.page === page)

const formTarget = ({ paper, page }: OpenPaper, view: PaperView): string =>
  `/materials?paper=${paper.id}&view=${view}&page=${page}`

export function NoteForm({ open, view }: { open: OpenPaper; view: PaperView }) {
  const { link, words, paper, page } = open
  const t = wordsFor(words.locale, "materials")
  const fields = { materialId: paper.id, version: paper.version, page }
  return (
    <PostForm link={link} name="save-note" to={formTarget(open, view)} fields={fields}>
      <LongText
        name="text"
        rows={4}
        label={t("reading.note")}
        max={MATERIAL_LIMITS.note}
        value={noteOf(open)?.text ?? ""}
      />
      <p className="mt-0 mb-2 text-[0.85em] text-ink-2">{t("reading.noteHint")}</p>
      <Send>{t("reading.saveNote")}</Send>
    </PostForm>
  )
}

export const searchIn = (open: OpenPaper): Promise<ReactNode> => searchPart(open, [open.paper], open.search, open.page)

/** The ways to other pages: by number, and by the reader's notes. */
export function OtherPages({ open, view }: { open: OpenPaper; view: PaperView }) {
  const { link, words, paper, page, notes } = open
  const t = wordsFor(words.locale, "materials")
  return (
    <>
      <form data-go-to={view === "original" || undefined} className="flex items-center gap-2">
        <label className="flex flex-1 items-center justify-between gap-2">
          {t("reading.goTo")}
          <input
            type="number"
            name="page"
            min={1}
            max={paper.pages}
            defaultValue={page}
            required
            className={`${INPUT} w-24`}
          />
        </label>
        <button type="submit" className={BUTTON}>
          {t("reading.go")}
        </button>
      </form>
      <NoteList
        link={link}
        words={words}
        notes={notes.filter((note) => note !== noteOf(open))}
        papers={[paper]}
        to={formTarget(open, view)}
      />
    </>
  )
}
