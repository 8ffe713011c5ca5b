import type { ReactNode } from "react"
import { NoPage } from "@/app/_link/column"
import { htmlPage } from "@/app/_link/document"
import { type FormResult, ResultNote } from "@/app/_link/parts"
import type { EventHead } from "@/lib/core/events/schema"
import { datesText } from "@/lib/core/guest-list/rules/words"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

/** A public page of an event. It loads no script. */
export async function publicPage(
  event: EventHead,
  { status, ...result }: FormResult & { status?: number },
  content?: ReactNode,
): Promise<Response> {
  return htmlPage(
    { title: event.title, status },
    <div className="flex flex-col gap-3 px-4 pt-3 pb-6">
      <h1 className="m-0 break-words font-bold text-[1.3em]">{event.title}</h1>
      <p className="m-0 text-ink-2">{datesText(event, await currentLocale())}</p>
      <ResultNote {...result} />
      {content}
    </div>,
  )
}

/** For an address that opens nothing. */
export async function missingPage(what: "link" | "token"): Promise<Response> {
  const t = wordsFor(await currentLocale(), "registration")
  const title = t(`missing.${what}.title`)
  return htmlPage({ title, status: 404 }, <NoPage title={title}>{t(`missing.${what}.body`)}</NoPage>)
}
