import { useTranslations } from "next-intl"
import type { ReactElement, ReactNode } from "react"
import { Link } from "@/components/ui/link"

const MARKS = {
  done: ["✓", "text-pine"],
  blocked: ["●", "text-seal"],
  attention: ["▲", "text-amber"],
  notStarted: ["–", "text-ink-2"],
} as const

type Props = {
  job: "people" | "schedule" | "seating" | "tasks" | "notices"
  state: keyof typeof MARKS
  summary: string
  detail?: string
  /** Links and buttons. */
  children: ReactNode
}

/** One of the five jobs of an event: its state in a sentence, and the next step. */
export function JobRow({ job, state, summary, detail, children }: Props): ReactElement {
  const t = useTranslations("overview.jobs")
  const shell = useTranslations("shell")
  const [mark, colour] = MARKS[state]
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-1 border-line-2 border-b px-4 py-2.5 last:border-b-0">
      <h2 className="m-0 w-28 font-semibold text-base">
        <span role="img" aria-label={t(`states.${state}`)} className={`inline-block w-6 ${colour}`}>
          {mark}
        </span>
        {shell(`entries.${job}`)}
      </h2>
      <div className="min-w-0 flex-1 basis-64">
        <p className={state === "blocked" ? "m-0 font-semibold" : "m-0"}>{summary}</p>
        {detail ? <p className="m-0 text-ink-2 text-sm">{detail}</p> : null}
      </div>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1">{children}</div>
    </li>
  )
}

export function JobLink({ href, children }: { href: string; children: string }): ReactElement {
  return (
    <Link href={href} className="inline-flex min-h-7 items-center text-blue">
      {children}
    </Link>
  )
}
