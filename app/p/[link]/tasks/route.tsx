import { Fold, Line, Send } from "@/components/itinerary/form-parts"
import { PostForm } from "@/components/itinerary/post-form"
import { AnswerMessage } from "@/components/itinerary/said"
import { Badge } from "@/components/ui/badge"
import { EmptyState } from "@/components/ui/panel"
import { delegateByToken } from "@/lib/accounts/store/delegates"
import { ownPart } from "@/lib/itineraries/queries/own"
import { baseUrl } from "@/lib/platform/base-url"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { ownTasks } from "@/lib/tasks/queries/tasks"
import { isOverdue } from "@/lib/tasks/rules/key-tasks"
import { dueText } from "@/lib/tasks/rules/task"
import type { TaskDto } from "@/lib/tasks/schema"
import { crashPage, gonePage, htmlPage } from "../document"
import { ownWords } from "../words"

async function tasksPage(link: string, search: URLSearchParams): Promise<Response> {
  const delegate = await delegateByToken(link)
  const part = delegate && (await ownPart(delegate))
  if (!delegate || !part) return gonePage()
  const words = await ownWords()
  const t = wordsFor(words.locale, "tasks")
  const open = (await ownTasks(delegate.eventId, delegate.participationId)).filter(({ status }) => status !== "DONE")
  const isOwn = ({ ownerId }: TaskDto): boolean => ownerId === delegate.participationId
  const waiting = open.filter((task) => isOwn(task) && task.status === "OPEN").length
  const form = { link, failed: words.t("postFailed") }
  return htmlPage(
    { title: t("mine.tasks"), link },
    <>
      <p className="m-0 flex justify-between px-4 pt-3">
        <a href={`/p/${link}`} className="inline-flex min-h-9 items-center text-blue">
          ← {words.t("noticeBack")}
        </a>
        <a
          href={`webcal://${new URL(baseUrl()).host}/p/${link}/tasks.ics`}
          className="inline-flex min-h-9 items-center text-blue"
        >
          {words.t("subscribe")}
        </a>
      </p>
      <AnswerMessage words={words} said={search.get("said") ?? ""} refused={search.get("refused") ?? ""} />
      <h1 className="m-0 px-4 py-2 font-bold text-[1.3em]">{t("sheet.title", { name: part.name })}</h1>
      {waiting > 0 ? (
        <PostForm {...form} name="accept-tasks" fields={{}} className="px-4 pb-3">
          <Send>{t("mine.acceptAll", { count: waiting })}</Send>
        </PostForm>
      ) : null}
      {open.length === 0 ? <EmptyState title={t("mine.none")} /> : null}
      {[...open.filter(isOwn), ...open.filter((task) => !isOwn(task))].map((task) => (
        <section key={task.id} className="border-line-2 border-t px-4 py-3">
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
          {task.proof === "photo" ? (
            <p className="m-0 text-[0.9em] text-amber">{t("mine.photoNeedsAccount")}</p>
          ) : (
            <Fold title={t("finish")}>
              <PostForm {...form} name="finish-task" fields={{ taskId: task.id }}>
                <Line name="result" label={t("result")} value="" required={task.proof !== "tick"} max={2000} />
                <Send>{t("tick")}</Send>
              </PostForm>
            </Fold>
          )}
        </section>
      ))}
    </>,
  )
}

/** The tasks of somebody of the staff, who needs no account to accept and finish them. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) =>
  tasksPage((await params).link, new URL(request.url).searchParams).catch(crashPage),
)
