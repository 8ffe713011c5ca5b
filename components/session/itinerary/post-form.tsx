import type { ReactNode } from "react"

/** The forms of a delegate's pages. */
export type FormName =
  | "acknowledge"
  | "answer"
  | "leave"
  | "withdraw-leave"
  | "check-in"
  | "accept-tasks"
  | "finish-task"
  | "ask-swap"
  | "answer-swap"
  | "shift-note"
  | "take-over"
  | "report-incident"
  | "unit-reply"
  | "notice-reply"
  | "unit-replies"
  | "endorse"
  | "name-approver"
  | "write-bulletin"
  | "answer-bulletin"
  | "channels"
  | "save-note"

type Props = {
  link: string
  name: FormName
  /** What to say when the post did not arrive. */
  failed: string
  /** Values nobody types. */
  fields: Readonly<Record<string, string | number>>
  /** A form with a file goes to this page of the link, whose door is wide enough. */
  filesTo?: string
  /** A form that leads back to a page with parameters goes to that page of the link. */
  to?: string
  className?: string
  children: ReactNode
}

/** A plain form. With the page's script (app/p/script.js) it survives a failed post. */
export function PostForm({ link, name, failed, fields, filesTo, to, className, children }: Props) {
  return (
    <form
      method="post"
      action={`/p/${link}${filesTo ?? to ?? `/forms/${name}`}`}
      encType={filesTo && "multipart/form-data"}
      data-form={`${name} ${Object.values(fields).join()}`}
      className={className}
    >
      {Object.entries(fields).map(([field, value]) => (
        <input key={field} type="hidden" name={field} value={value} />
      ))}
      {children}
    </form>
  )
}
