import type { ReactNode } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { AnswerMessage } from "@/components/session/itinerary/said"
import { htmlPage } from "./document"
export type LinkContext = { params: Promise<{ link: string }> }

/** A page below a delegate's own, with the way back and the result of the last form. */
export const subPage = (
  link: string,
  words: OwnWords,
  title: string,
  search: URLSearchParams,
  content: ReactNode,
): Promise<Response> =>
  htmlPage(
    { title, home: `/p/${link}` },
    <>
      <p className="m-0 px-4 pt-3">
        <a href={`/p/${link}`} className="inline-flex min-h-9 items-center text-blue">
          ← {words.t("noticeBack")}
        </a>
      </p>
      <AnswerMessage words={words} said={search.get("said") ?? ""} refused={search.get("refused") ?? ""} />
      <h1 className="m-0 px-4 py-2 font-bold text-[1.3em]">{title}</h1>
      <div className="flex flex-col gap-3 px-4">{content}</div>
    </>,
  )
