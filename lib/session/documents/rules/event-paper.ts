import type { Say } from "next-intl"
import type { ArchivePaper, ArchivePart } from "@/lib/core/contracts/archive"

type EventPaper = Pick<ArchivePaper, "kind" | "file"> & {
  readonly key: "handbook" | "tasks" | "duty" | "lodging" | "buses" | "meals" | "lessons"
}

/** The part of a noun that has one paper for the whole event, if it has anything to put on it. */
export const eventPaper = (exists: boolean, of: string, t: Say<"archive">, paper: EventPaper): ArchivePart => ({
  papers: exists ? [{ ...paper, title: t("named", { of, paper: t(`papers.${paper.key}`) }) }] : [],
  missing: [],
})
