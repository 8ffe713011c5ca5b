import type { Say } from "next-intl"
import type { ArchivePaper, ArchivePart } from "@/lib/core/contracts/archive"

type EventPaper = Pick<ArchivePaper, "kind" | "file"> & {
  readonly day: string
  readonly key: "handbook" | "tasks" | "shifts" | "duty" | "lodging" | "buses" | "meals" | "lessons"
}

/** The title of a paper of an event or a meeting. A word with which the one ends and the other begins, such as 会议, stands once. */
export function paperTitle(of: string, paper: string, t: Say<"archive">): string {
  const [word = ""] = /^\p{Script=Han}{2}(?=.)/u.exec(paper) ?? []
  return t("named", { of, paper: of.endsWith(word) ? paper.slice(word.length) : paper })
}

/** The part of a noun that has one paper for the whole event, if it has anything to put on it. */
export const eventPaper = (exists: boolean, of: string, t: Say<"archive">, paper: EventPaper): ArchivePart => ({
  papers: exists ? [{ ...paper, title: paperTitle(of, t(`papers.${paper.key}`), t) }] : [],
  missing: [],
})
