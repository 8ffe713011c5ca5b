import type { ReactNode } from "react"
import { calendarLinks } from "@/app/_link/calendar-links"
import { checkedRoute } from "@/app/_link/checked-route"
import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { CardList, loadTaskCards } from "@/app/_link/home/own-tab"
import { LINK, Section } from "@/app/_link/parts"
import { ownWords, resultIn } from "@/app/_link/words"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { ProblemNotes } from "@/components/session/problems/problem-notes"
import { Send } from "@/components/ui/link-fields"
import { EmptyState } from "@/components/ui/panel"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { standingLinkBehind } from "@/lib/core/directory/queries/standing-links"
import { listed } from "@/lib/kernel/listed"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { loadOwnProblems } from "@/lib/session/problems/queries/problems"
import { isAboutLostWork } from "@/lib/session/problems/rules"
import { loadOwnRota } from "@/lib/session/shifts/queries/own"
import { shiftStamp } from "@/lib/session/shifts/rules/conflicts"
import { loadAssigner, loadOfficeMailbox, loadOwnSheet } from "@/lib/session/tasks/queries/own-sheet"
import { provisionalYearsIn } from "@/lib/session/tasks/queries/tasks"
import { latestAssignment } from "@/lib/session/tasks/rules/task"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"
import { contactFor } from "@/lib/workflows/links/queries/contact"
import { holderAt } from "@/lib/workflows/personal-page/store"
import { takeForm } from "../forms/take-form"
import { OpenShifts, shiftItems } from "./shift-cards"
import { FinishedTasks, loadTaskItems, needsConfirming, type Sheet, type SheetItem } from "./task-cards"

/** What has no time comes last. */
const byTime = (a: SheetItem, b: SheetItem): number => (a.at ?? Number.MAX_VALUE) - (b.at ?? Number.MAX_VALUE)

/** Whom to ask: the event's contact, or whoever assigned the tasks if there is no number to ring. */
async function contactLine(participationId: string, tasks: readonly TaskDto[], words: OwnWords): Promise<ReactNode> {
  const contact = await contactFor(participationId)
  if (contact)
    return (
      <a href={`tel:${contact.phone.replace(/[^\d+]/g, "")}`} className={LINK}>
        {words.t("ring", contact)}
      </a>
    )
  const assigner = await loadAssigner(tasks)
  const t = wordsFor(words.locale, "tasks")
  const name = assigner?.name ?? t("mine.organiser")
  const email = assigner?.email || (await loadOfficeMailbox())
  if (!email) return <p className="m-0">{t("mine.askSender", { name })}</p>
  return <a href={`mailto:${email}`} className={LINK}>{`${t("mine.ask", { name })} ${email}`}</a>
}

async function tasksPage(link: string, search: URLSearchParams): Promise<Response> {
  const delegate = await delegateByToken(link, "tasks")
  const part = delegate && (await ownPart(delegate))
  if (!delegate || !part) return gonePage()
  const words = await ownWords()
  const t = wordsFor(words.locale, "tasks")
  const tasks = await loadOwnSheet(delegate)
  const open = tasks.filter(({ status }) => status !== "DONE")
  const finished = tasks.filter(({ status }) => status === "DONE")
  const years = await provisionalYearsIn(delegate.eventId, open)
  const standing = await standingLinkBehind(link)
  const holder = standing && (await holderAt(standing.path, clock.now()))
  const places = holder ? [...holder.places, ...holder.taskPlaces] : []
  const cards = await loadTaskCards(
    places.filter(({ eventId }) => eventId !== delegate.eventId),
    words,
  )
  const elsewhere = cards.filter(({ lines = [] }) => lines.length > 0)
  const { zone, kind, shortTitle } = part.event
  const problems = await loadOwnProblems(delegate.participationId)
  const sheet: Sheet = { link, words, zone, problems }
  const rota = await loadOwnRota(delegate, clock.now())
  const items = [...shiftItems(rota, sheet), ...(await loadTaskItems(delegate.eventId, open, sheet))]
  const waitingShifts = rota.shifts.filter(({ isConfirmed }) => !isConfirmed).length
  const waiting = open.filter(needsConfirming).length + waitingShifts
  const ofShifts = rota.shifts.length > 0 || rota.open ? wordsFor(words.locale, "shifts") : null
  const event = kind === "office" ? t("remind.ofOffice") : shortTitle
  return linkPage(
    {
      home: `/p/${link}`,
      title: ofShifts?.("own.link") ?? t("mine.tasks"),
      heading: ofShifts?.("own.sheet", { name: part.name }) ?? t("sheet.title", { name: part.name }),
      // The home of such a link is this sheet.
      back: delegate.tasksOnly && !standing ? null : undefined,
      ...resultIn(search, words, TASK_FILE_LIMITS),
    },
    <>
      <p className="m-0 text-ink-2">{standing?.isOfPerson ? event : t("mine.onlyEvent", { event })}</p>
      <span hidden data-seen="tab=tasks" />
      {years.length > 0 ? (
        <p className="m-0 text-[0.9em] text-amber">
          ▲ {wordsFor(words.locale, "holidays")("provisional", { years: listed(years, words.locale) })}
        </p>
      ) : null}
      <ProblemNotes
        problems={problems.filter((problem) => isAboutLostWork(problem, clock.now()))}
        t={wordsFor(words.locale, "problems")}
      />
      {items.length === 0 && !rota.open ? <EmptyState title={t("mine.noneOpen")} /> : null}
      {waiting > 1 ? (
        <PostForm
          link={link}
          name="accept-tasks"
          fields={{ given: latestAssignment(open), ...(waitingShifts > 0 && { seen: shiftStamp(rota.shifts) }) }}
        >
          <Send isPlain>{t("mine.acceptAll", { count: waiting })}</Send>
        </PostForm>
      ) : null}
      {items.toSorted(byTime).map(({ node }) => node)}
      <OpenShifts rota={rota} {...sheet} />
      {elsewhere.length > 0 ? (
        <Section title={t("mine.elsewhere")}>
          <CardList address="" cards={elsewhere} />
        </Section>
      ) : null}
      {await contactLine(delegate.participationId, tasks, words)}
      {await calendarLinks(`/p/${link}/tasks.ics`, words)}
      <FinishedTasks tasks={finished} zone={zone} link={link} words={words} />
    </>,
  )
}

/** The tasks of somebody of the staff, who needs no account to confirm and finish them, or to report a problem. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) =>
  tasksPage((await params).link, new URL(request.url).searchParams).catch(crashPage),
)

/** As much as the office's forms take (bytes), so that a file somewhat too large is refused in words. */
const LARGEST = 11 * 2 ** 20
/** A photograph over a weak mobile connection. */
const SECONDS = 180

/** The fields of a form with a file; null when it cannot be read. Where no file was chosen, browsers send an empty one. */
async function fieldsWithFile(request: Request): Promise<unknown> {
  const fields = await request.formData().catch(() => null)
  const isEmptyFile = ([name, value]: [string, FormDataEntryValue]) =>
    name === "file" && (value instanceof File ? value.size === 0 : value === "")
  return fields && Object.fromEntries([...fields].filter((field) => !isEmptyFile(field)))
}

/** Finishes a task with a photograph or a file. */
export const POST = checkedRoute(
  "/tasks",
  { writes: true, bytes: LARGEST, seconds: SECONDS },
  async (request: Request, { params }: { params: Promise<{ link: string }> }) =>
    takeForm(request, { ...(await params), form: "finish-task" }, () => fieldsWithFile(request)),
)
