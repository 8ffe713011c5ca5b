import type { ReactNode } from "react"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { fromMinutes } from "@/lib/kernel/interval"
import { timeLabel } from "@/lib/kernel/zoned"
import { LinkedText } from "./linked-text"
import type { OwnWords } from "./own-words"
import { PostForm } from "./post-form"
import { AnswerButtons } from "./receipt-forms"

/** A line in the reader's language. `brief`: its title and its details. `day`: that of `at`, in `zone`. */
export type HomeLine = Pick<
  PersonLine,
  "at" | "section" | "urgency" | "meetingId" | "button" | "recipientId" | "isSeriesReply" | "isNews"
> & {
  /** With the personal link by which it is answered. */
  readonly work?: NonNullable<PersonLine["work"]> & { readonly link: string }
  readonly text: string
  readonly brief?: readonly string[]
  readonly href?: string
  readonly day: string | null
  readonly zone: string
}

/** `asked`: the personal link and the published version with which a notice is answered. */
type ToDoProps = { words: OwnWords; line: HomeLine; asked?: { link: string; version: number; offersSeries?: boolean } }

/** One sentence and its button. */
export function ToDoLine({ words, line: { text, href, urgency, button, recipientId }, asked }: ToDoProps) {
  const look = urgency === "now" ? "font-bold text-seal" : undefined
  if (recipientId && asked)
    return (
      <li>
        <p className={look}>
          <a href={href} className="underline">
            {text}
          </a>
        </p>
        <AnswerButtons {...{ words, recipientId }} {...asked} leave={`copy:${recipientId}`} />
      </li>
    )
  const label = words.t(`do.${button ?? "open"}`)
  return (
    <li>
      <p className={look}>{text}</p>
      {href ? (
        <a
          href={href}
          aria-label={`${label} · ${text}`}
          className={button === "reply" ? "link-button link-main" : "link-button"}
        >
          {label}
        </a>
      ) : null}
    </li>
  )
}

/** A message that no channel has carried, until the person says that they know. */
export function NewsLine({ words: { t }, line, link }: { words: OwnWords; line: HomeLine; link: string }) {
  const [title, ...sentences] = line.text.split("\n")
  return (
    <li>
      <p className="font-semibold text-seal">{title}</p>
      <div className="w-full whitespace-pre-line text-[0.9em]">
        <LinkedText text={sentences.join("\n")} />
      </div>
      <PostForm link={link} name="acknowledge" fields={{ version: 0 }}>
        <button type="submit" aria-label={`${t("acknowledge")} · ${title}`} className="link-button">
          {t("acknowledge")}
        </button>
      </PostForm>
    </li>
  )
}

/** 请您办理. What comes after the first `most` rows is folded. */
export function ToDoList({ words: { t }, rows, most }: { words: OwnWords; rows: readonly ReactNode[]; most: number }) {
  if (rows.length === 0) return null
  return (
    <section aria-labelledby="to-do" className="link-to-do no-print">
      <h2 id="to-do">{t("toDo")}</h2>
      <ul>{rows.slice(0, most)}</ul>
      {rows.length > most ? (
        <details>
          <summary>{t("more", { count: rows.length - most })}</summary>
          <ul>{rows.slice(most)}</ul>
        </details>
      ) : null}
    </section>
  )
}

/** What the owner of a shift or a task can say about it in its row. */
function WorkAnswers({ words: { t }, line: { work, href, text } }: ToDoProps): ReactNode {
  if (!work) return null
  const { kind, id, link, seen = "" } = work
  const name = kind === "shift" ? "confirm-shifts" : "accept-task"
  return (
    <div className="no-print mt-1 flex flex-wrap items-center gap-x-4">
      {work.isConfirmed ? (
        <span className="text-pine">✓ {t("work.confirmed")}</span>
      ) : (
        <PostForm
          link={link}
          name={name}
          fields={kind === "shift" ? { shiftId: id, seen } : { taskId: id, given: seen }}
          to={`/forms/${name}?home`}
        >
          <button type="submit" aria-label={`${t("work.confirm")} · ${text}`} className="link-button">
            {t("work.confirm")}
          </button>
        </PostForm>
      )}
      <a
        href={href}
        aria-label={`${t(`work.${kind}`)} · ${text}`}
        className="inline-flex min-h-11 items-center text-blue"
      >
        {t(`work.${kind}`)}
      </a>
    </div>
  )
}

/** A meal, a trip, a shift or the bed among the rows of a day. */
export function LineRow({ words, line }: ToDoProps) {
  const { t, locale } = words
  const { at, section, zone, text, brief, work } = line
  const href = work ? undefined : line.href
  const [title, details] = brief ?? [text]
  const time = brief && at !== null ? timeLabel(fromMinutes(at), zone, locale) : ""
  const Row = href ? "a" : "div"
  return (
    <li>
      <span className="link-time">{section === "stay" || section === "reply" ? t(section) : time}</span>
      <Row href={href}>
        {work ? <strong>{title}</strong> : title}
        {details ? <small>{details}</small> : null}
        {work?.instructions ? <small className="whitespace-pre-line">{work.instructions}</small> : null}
        <WorkAnswers {...{ words, line }} />
      </Row>
    </li>
  )
}
