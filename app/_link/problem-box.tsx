import type { ReactNode } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { ProblemNotes } from "@/components/session/problems/problem-notes"
import { Fold, Line, Send } from "@/components/ui/link-fields"
import { wordsFor } from "@/lib/platform/messages"
import { isAbout } from "@/lib/session/problems/rules"
import { PROBLEM_LIMITS, type ProblemRow, type ProblemWork } from "@/lib/session/problems/schema"

type Props = {
  link: string
  words: OwnWords
  work: ProblemWork
  /** All of the person's, from `loadOwnProblems`. */
  problems: readonly ProblemRow[]
}

/** What somebody has reported about a task or a shift, the answers, and the form for a new problem. */
export function ProblemBox({ link, words, work, problems }: Props): ReactNode {
  const t = wordsFor(words.locale, "problems")
  return (
    <>
      <ProblemNotes problems={problems.filter((problem) => isAbout(problem, work))} t={t} />
      <Fold title={t("report")}>
        <PostForm link={link} name="report-problem" fields={work}>
          <Line name="text" label={t("text")} hint={t("limit", PROBLEM_LIMITS)} required max={PROBLEM_LIMITS.text} />
          <Send>{t("send")}</Send>
        </PostForm>
      </Fold>
    </>
  )
}
