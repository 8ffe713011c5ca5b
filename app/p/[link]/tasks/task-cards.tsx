import type { ReactNode } from "react"
import { Section } from "@/app/_link/parts"
import { ProblemBox } from "@/app/_link/problem-box"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { CardMoves } from "@/components/session/tasks/card-moves"
import { Badge } from "@/components/ui/badge"
import { Fold, Line, Send, Upload } from "@/components/ui/link-fields"
import { minutesOrNull } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { messageOfData } from "@/lib/kernel/sentence"
import { dayAndTime, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { takesProblems } from "@/lib/session/problems/rules"
import type { ProblemRow } from "@/lib/session/problems/schema"
import { type CardList, loadCardLists } from "@/lib/session/tasks/queries/card-list"
import type { SheetTask } from "@/lib/session/tasks/queries/own-sheet"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { dueText, latestAssignment } from "@/lib/session/tasks/rules/task"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { PICTURE_TYPES, TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"

/** A piece of work on the sheet. `at`: minutes since the epoch, or null without a time. `node` has a key. */
export type SheetItem = { readonly at: number | null; readonly node: ReactNode }

/** What every item of one person's sheet is drawn with. */
export type Sheet = { link: string; words: OwnWords; zone: Zone; problems: readonly ProblemRow[] }

export const needsConfirming = ({ isOwn, status }: SheetTask): boolean => isOwn && status === "OPEN"

type FinishProps = { task: TaskDto; link: string; words: OwnWords; isPlain: boolean }

function FinishForm({ task, link, words, isPlain }: FinishProps): ReactNode {
  const { id: taskId, proof } = task
  const given = latestAssignment([task])
  const t = wordsFor(words.locale, "tasks")
  const { limitMb } = TASK_FILE_LIMITS
  const photo = proof === "photo"
  if (proof === "tick")
    return (
      <PostForm link={link} name="finish-task" fields={{ taskId, given, result: "" }}>
        <Send isPlain={isPlain}>{t("finish")}</Send>
      </PostForm>
    )
  return (
    <Fold title={t("finish")}>
      <PostForm link={link} name="finish-task" fields={{ taskId, given }} filesTo="/tasks">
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

type CardProps = Sheet & { task: SheetTask; cards: CardList | undefined }

function TaskCard({ task, cards, link, words, zone, problems }: CardProps): ReactNode {
  const { locale, changes } = words
  const t = wordsFor(locale, "tasks")
  const work = { taskId: task.id }
  return (
    <section id={`work-${task.id}`} className="border-line-2 border-t pt-3">
      <h2 className="m-0 font-semibold text-[1em]">
        {task.title}{" "}
        {isOverdue(task, clock.now()) ? (
          <Badge tone="seal" mark>
            {t("overdue")}
          </Badge>
        ) : null}{" "}
        {task.isMoved ? <Badge tone="amber">{t("remind.moved")}</Badge> : null}{" "}
        {task.isOwn && task.status === "ACCEPTED" ? (
          <Badge tone="pine" mark>
            {t("mine.confirmed")}
          </Badge>
        ) : null}
      </h2>
      <p className="mt-0 mb-2 text-[0.9em] text-ink-2">
        {[
          task.startsAt
            ? dueText(task, zone, locale)
            : task.dueAt && t("mine.due", { due: dueText(task, zone, locale) }),
          task.meetingTitle,
          task.meetingStart && t("mine.starts", { start: dayAndTime(task.meetingStart, zone, locale) }),
          task.room,
          task.standard,
          !task.isOwn && t("ownerIs", { name: task.ownerName }),
          task.helpers.length > 0 &&
            t("helpersAre", {
              names: listed(
                task.helpers.map(({ name }) => name),
                locale,
              ),
            }),
        ]
          .filter(Boolean)
          .join(" · ")}
      </p>
      <CardMoves list={cards} {...{ zone, locale, t, changes }} />
      <div className="flex flex-col gap-2">
        {needsConfirming(task) ? (
          <PostForm link={link} name="accept-task" fields={{ ...work, given: latestAssignment([task]) }}>
            <Send>{t("mine.gotIt")}</Send>
          </PostForm>
        ) : null}
        {task.ownerId ? <FinishForm task={task} link={link} words={words} isPlain={needsConfirming(task)} /> : null}
        {takesProblems(task.eventId) ? <ProblemBox {...{ link, words, work, problems }} /> : null}
      </div>
    </section>
  )
}

/** The items for somebody's unfinished tasks in an event. */
export async function loadTaskItems(eventId: string, tasks: readonly SheetTask[], sheet: Sheet): Promise<SheetItem[]> {
  const cards = await loadCardLists(eventId, tasks)
  return tasks.map((task) => ({
    at: minutesOrNull(task.startsAt ?? task.dueAt),
    node: <TaskCard key={task.id} task={task} cards={cards.get(task.id)} {...sheet} />,
  }))
}

export function FinishedTasks({
  tasks,
  link,
  words,
  zone,
}: {
  zone: Zone
  tasks: readonly SheetTask[]
  link: string
  words: OwnWords
}) {
  const t = wordsFor(words.locale, "tasks")
  if (tasks.length === 0) return null
  return (
    <Section title={t("statuses.DONE")}>
      {tasks.map(({ id: taskId, title, meetingTitle, meetingStart, room, mayReopen }) => (
        <div key={taskId} className="border-line-2 border-t py-2">
          <p className="mt-0 mb-2 text-ink-2">
            {[title, meetingTitle, meetingStart && dayAndTime(meetingStart, zone, words.locale), room]
              .filter(Boolean)
              .join(" · ")}
          </p>
          {mayReopen ? (
            <PostForm link={link} name="reopen-task" fields={{ taskId }}>
              <Send isPlain>{t("reopen")}</Send>
            </PostForm>
          ) : null}
        </div>
      ))}
    </Section>
  )
}
