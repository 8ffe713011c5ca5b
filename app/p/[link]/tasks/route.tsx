import { calendarLinks } from "@/app/_link/calendar-links"
import { checkedRoute } from "@/app/_link/checked-route"
import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { Badge } from "@/components/ui/badge"
import { Fold, Line, Send, Upload } from "@/components/ui/link-fields"
import { EmptyState } from "@/components/ui/panel"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { listed } from "@/lib/kernel/listed"
import { messageOfData } from "@/lib/kernel/sentence"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { ownTasks, provisionalYearsIn } from "@/lib/session/tasks/queries/tasks"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { dueText, tasksNeedAccepting } from "@/lib/session/tasks/rules/task"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { PICTURE_TYPES, TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"
import { takeForm } from "../forms/take-form"

function FinishForm({ task: { id: taskId, proof }, link, words }: { task: TaskDto; link: string; words: OwnWords }) {
  const t = wordsFor(words.locale, "tasks")
  const { limitMb } = TASK_FILE_LIMITS
  const photo = proof === "photo"
  if (proof === "tick")
    return (
      <PostForm link={link} name="finish-task" fields={{ taskId, result: "" }}>
        <Send>{t("finish")}</Send>
      </PostForm>
    )
  return (
    <Fold title={t("finish")}>
      <PostForm link={link} name="finish-task" fields={{ taskId }} filesTo="/tasks">
        <Line name="result" label={t("result")} value="" required={!photo} max={2000} />
        <Upload
          label={t("mine.fileLimit", { label: t(photo ? "proofs.photo" : "attachment"), limitMb })}
          name="file"
          required={photo}
          accept={photo ? PICTURE_TYPES : undefined}
          limit={{ mb: limitMb, tooBig: messageOfData(words.refusals, "upload_too_big", TASK_FILE_LIMITS) }}
        />
        <Send>{t("finish")}</Send>
      </PostForm>
    </Fold>
  )
}

async function tasksPage(link: string, search: URLSearchParams): Promise<Response> {
  const delegate = await delegateByToken(link, { forTasks: true })
  const part = delegate && (await ownPart(delegate))
  if (!delegate || !part) return gonePage()
  const words = await ownWords()
  const t = wordsFor(words.locale, "tasks")
  const open = (await ownTasks(delegate.eventId, delegate.participationId)).filter(({ status }) => status !== "DONE")
  const years = await provisionalYearsIn(delegate.eventId, open)
  const isOwn = ({ ownerId }: TaskDto): boolean => ownerId === delegate.participationId
  const waiting = open.filter((task) => isOwn(task) && task.status === "OPEN").length
  return linkPage(
    {
      home: `/p/${link}`,
      title: t("mine.tasks"),
      heading: t("sheet.title", { name: part.name }),
      ...resultIn(search, words, TASK_FILE_LIMITS),
    },
    <>
      {await calendarLinks(`/p/${link}/tasks.ics`, words)}
      <span hidden data-seen="tab=tasks" />
      {years.length > 0 ? (
        <p className="m-0 text-[0.9em] text-amber">
          ▲ {wordsFor(words.locale, "holidays")("provisional", { years: listed(years, words.locale) })}
        </p>
      ) : null}
      {open.length === 0 ? <EmptyState title={t("mine.none")} /> : null}
      {[...open.filter(isOwn), ...open.filter((task) => !isOwn(task))].map((task) => (
        <section key={task.id} className="border-line-2 border-t pt-3">
          <h2 className="m-0 font-semibold text-[1em]">
            {task.title}{" "}
            {isOverdue(task, clock.now()) ? (
              <Badge tone="seal" mark>
                {t("overdue")}
              </Badge>
            ) : null}
          </h2>
          <p className="mt-0 mb-2 text-[0.9em] text-ink-2">
            {[
              dueText(task, part.event.zone, words.locale),
              task.meetingTitle,
              task.standard,
              !isOwn(task) && t("ownerIs", { name: task.ownerName }),
            ]
              .filter(Boolean)
              .join(" · ")}
          </p>
          {task.ownerId ? <FinishForm task={task} link={link} words={words} /> : null}
        </section>
      ))}
      {waiting > 0 && tasksNeedAccepting(open[0]?.assembly) ? (
        <PostForm link={link} name="accept-tasks" fields={{}}>
          <Send isPlain>{t("mine.acceptAll", { count: waiting })}</Send>
        </PostForm>
      ) : null}
    </>,
  )
}

/** The tasks of somebody of the staff, who needs no account to accept and finish them. */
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
