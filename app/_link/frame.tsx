import type { ReactNode } from "react"
import { htmlPage } from "@/app/p/[link]/document"
import { ownWords } from "@/app/p/[link]/words"

type Frame = {
  /** The address of the link by which the page was opened: "/p/…" or "/s/…". */
  readonly home: string
  readonly title: string
  /** The page above this one, where that is not the link's own page. */
  readonly back?: { readonly href: string; readonly label: string }
  /** What the last form has done, or why it was refused, in words. A refusal hides what was done before. */
  readonly done?: string
  readonly refused?: string
}

const NOTE = "m-0 rounded-lg border px-4 py-[0.6em]"

/** Every page below a personal or a standing link: the way back, the result of the last form, the title, and the page's script. */
export async function linkPage({ home, title, back, done, refused }: Frame, content: ReactNode): Promise<Response> {
  const { t } = await ownWords()
  return htmlPage(
    { title, home },
    <div className="flex flex-col gap-3 px-4 pt-3">
      <a href={back?.href ?? home} className="inline-flex min-h-9 items-center self-start text-blue">
        ← {back?.label ?? t("noticeBack")}
      </a>
      {refused ? (
        <p role="alert" data-result className={`${NOTE} border-seal bg-seal-soft`}>
          <span aria-hidden="true">● </span>
          {refused}
        </p>
      ) : done ? (
        <p role="status" data-result className={`${NOTE} border-pine bg-pine-soft`}>
          <span aria-hidden="true">✓ </span>
          {done}
        </p>
      ) : null}
      <h1 className="m-0 font-bold text-[1.3em]">{title}</h1>
      {content}
    </div>,
  )
}
