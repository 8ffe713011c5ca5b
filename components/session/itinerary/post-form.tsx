import type { ReactNode } from "react"
import { Hidden } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"

/** The forms of a delegate's pages. */
export type FormName =
  | "acknowledge"
  | "answer"
  | "leave"
  | "withdraw-leave"
  | "check-in"
  | "accept-task"
  | "accept-tasks"
  | "report-problem"
  | "confirm-shifts"
  | "take-shift"
  | "give-back-shift"
  | "finish-task"
  | "reopen-task"
  | "ask-swap"
  | "answer-swap"
  | "shift-note"
  | "take-over"
  | "report-incident"
  | "unit-reply"
  | "give-name"
  | "unit-places"
  | "notice-reply"
  | "unit-replies"
  | "endorse"
  | "name-approver"
  | "write-bulletin"
  | "answer-bulletin"
  | "channels"
  | "save-note"
  | "own-data"

type Props = {
  link: string
  name: FormName
  /** Values nobody types. */
  fields: Readonly<Record<string, string | number>>
  /** A form with a file goes to this page of the link, whose door is wide enough. */
  filesTo?: string
  /** A form that leads back to a page with parameters goes to that page of the link. */
  to?: string
  className?: string
  children: ReactNode
}

/** These change while a form stays the same one, so its draft is not named by them. */
const PASSING = ["version", "dates", "revision", "seen", "given", "lines", "page"]

/** A LinkForm for one of the forms of a delegate's pages. */
export function PostForm({ link, name, fields, filesTo, to, className, children }: Props) {
  const about = Object.entries(fields).filter(([field]) => !PASSING.includes(field))
  return (
    <LinkForm
      name={[name, ...about.map(([, value]) => value)].join(" ")}
      action={`/p/${link}${filesTo ?? to ?? `/forms/${name}`}`}
      withFiles={filesTo !== undefined}
      className={className}
    >
      <Hidden values={fields} />
      {children}
    </LinkForm>
  )
}
