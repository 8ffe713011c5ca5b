import type { Translator } from "next-intl"
import type { ReactNode } from "react"
import type { ProblemRow } from "@/lib/session/problems/schema"

type Props = { problems: readonly ProblemRow[]; t: Translator<"problems"> }

/** Somebody's own problems, each with its answer. One about work that they have lost names that work. */
export function ProblemNotes({ problems, t }: Props): ReactNode {
  return problems.map(({ id, title, text, answer, answeredBy: name, isOpen, hasWork }) => (
    <div key={id} className={`my-1 break-words rounded-md px-3 py-2 ${isOpen ? "bg-amber-soft" : "bg-blue-soft"}`}>
      {hasWork ? null : <p className="m-0 font-semibold">{title}</p>}
      <p className="m-0 text-[0.9em] text-ink-2">{t("youWrote", { text })}</p>
      {isOpen ? <p className="m-0">{t("waits")}</p> : null}
      {answer ? <p className="m-0">{t("answerIs", { name, answer })}</p> : null}
      {hasWork ? null : <p className="m-0">{t("noLongerYours")}</p>}
    </div>
  ))
}
