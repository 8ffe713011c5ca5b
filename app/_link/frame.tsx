import type { ReactNode } from "react"
import { LongText } from "@/components/ui/link-fields"
import { htmlPage } from "./document"
import { type FormResult, LINK, ResultNote } from "./parts"
import { ownWords } from "./words"

type Frame = FormResult & {
  /** The address of the link by which the page was opened: "/p/…", "/s/…" or "/n/…". */
  readonly home: string
  readonly title: string
  /** What the heading says, where that is more than the title. */
  readonly heading?: ReactNode
  /** The page above this one, where that is not the link's own page. Null: there is none. */
  readonly back?: { readonly href: string; readonly label?: string } | null
  /** What was typed into a refused form that the page no longer has. */
  readonly unsent?: string
  readonly status?: number
  /** It fills a tablet. */
  readonly wide?: boolean
}

/** Every page below a link: the way back, the result of the last form, the title, and the page's script. */
export async function linkPage(frame: Frame, content: ReactNode): Promise<Response> {
  const { home, title, heading = title, back, done, refused, unsent, status, wide } = frame
  const { t } = await ownWords()
  return htmlPage(
    { title, home, status, wide },
    <div className="flex flex-col gap-3 px-4 pt-3">
      {back === null ? null : (
        <a href={back?.href ?? home} className={`${LINK} self-start`}>
          ← {back?.label ?? t(!back && home.startsWith("/p/") ? "noticeBack" : "back")}
        </a>
      )}
      <ResultNote done={done} refused={refused} />
      {unsent ? <LongText name="unsent" rows={6} label={t("unsent")} value={unsent} /> : null}
      <h1 className="m-0 break-words font-bold text-[1.3em]">{heading}</h1>
      {content}
    </div>,
  )
}
