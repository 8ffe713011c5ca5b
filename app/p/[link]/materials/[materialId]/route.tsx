import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { Badge } from "@/components/ui/badge"
import { LongText, Send } from "@/components/ui/link-fields"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { type OwnPaper, ownNotes, readingOf } from "@/lib/day/materials/queries/reading"
import { MATERIAL_LIMITS } from "@/lib/day/materials/schema"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { BUTTON, INPUT, NoteList, pagePath, searchPart } from "../parts"

type Params = { link: string; materialId: string }
type AtPage = { link: string; words: OwnWords; paper: OwnPaper; page: number }

function Turning({ link, words, paper: { id, pages }, page }: AtPage) {
  const t = wordsFor(words.locale, "materials")
  const turn = (to: number, label: string) => (
    <a
      href={pagePath(link, id, to)}
      data-turn={to - page}
      className={`${BUTTON} flex-1 ${to < 1 || to > pages ? "invisible" : ""}`}
    >
      {label}
    </a>
  )
  return (
    <nav
      aria-label={t("reading.turning")}
      className="sticky bottom-0 flex items-center gap-2 border-line border-y bg-paper px-3 py-2"
    >
      {turn(page - 1, t("reading.previous"))}
      <span className="whitespace-nowrap px-2">
        <span data-shown aria-live="polite">
          {page}
        </span>{" "}
        / {pages}
      </span>
      {turn(page + 1, t("reading.next"))}
    </nav>
  )
}

function NoteForm({ link, words, paper, page, text }: AtPage & { text: string }) {
  const t = wordsFor(words.locale, "materials")
  const fields = { materialId: paper.id, version: paper.version, page }
  return (
    <PostForm link={link} name="save-note" to={`/materials?paper=${paper.id}&page=${page}`} fields={fields}>
      <LongText name="text" rows={4} label={t("reading.note")} max={MATERIAL_LIMITS.note} value={text} />
      <p className="mt-0 mb-2 text-[0.85em] text-ink-2">{t("reading.noteHint")}</p>
      <Send>{t("reading.saveNote")}</Send>
    </PostForm>
  )
}

async function readingPage({ link, materialId }: Params, search: URLSearchParams): Promise<Response> {
  const reader = await delegateByToken(link)
  if (!reader) return gonePage()
  const words = await ownWords()
  const t = wordsFor(words.locale, "materials")
  const paper = (await readingOf(reader, clock.now())).papers.find(({ id }) => id === materialId)
  const frame = { home: `/p/${link}`, back: { href: `/p/${link}/materials`, label: t("reading.title") } }
  if (!paper)
    return linkPage(
      { ...frame, title: t("reading.closed"), status: 404 },
      <p className="m-0 text-ink-2">{t("reading.closedLead")}</p>,
    )
  const page = Math.min(paper.pages, Math.max(1, Math.trunc(Number(search.get("page"))) || 1))
  const at = { link, words, paper, page }
  const notes = await ownNotes(reader, paper.id)
  const own = notes.find((note) => note.version === paper.version && note.page === page)
  const heading = (
    <>
      {paper.title} {paper.isInternal ? <Badge tone="amber">{t("secrecies.internal")}</Badge> : null}
    </>
  )
  return linkPage(
    { ...frame, title: paper.title, heading, wide: true, ...resultIn(search, words) },
    <>
      <div className="flex flex-col gap-1">
        {paper.version > 1 ? (
          <p className="m-0 text-[0.9em] text-ink-2">
            {t("versionOf", { number: paper.version })} · {paper.changes}
          </p>
        ) : null}
        {await searchPart({ link, words }, [paper], search, page)}
      </div>
      <div className="-mx-4">
        {/* biome-ignore lint/performance/noImgElement: plain HTML, and the picture must not pass through a cache */}
        <img
          src={`/p/${link}/materials/${paper.id}/picture?page=${page}`}
          alt={t("reading.picture", { page })}
          data-pages={paper.pages}
          data-noted={notes.flatMap((note) => (note.version === paper.version ? note.page : [])).join()}
          className="block min-h-[16rem] w-full border-line border-t bg-white"
        />
        <Turning {...at} />
      </div>
      <div className="flex flex-col gap-3">
        <NoteForm {...at} text={own?.text ?? ""} />
        <form data-go-to className="flex items-center gap-2">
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
          notes={notes.filter((note) => note !== own)}
          papers={[paper]}
          to={`/materials?paper=${paper.id}&page=${page}`}
        />
      </div>
    </>,
  )
}

/** One page of a paper. It needs no script, so that any browser shows it. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<Params> }) =>
  readingPage(await params, new URL(request.url).searchParams).catch(crashPage),
)
