import { type FileNote, listing } from "@/lib/kernel/file-note"
import { KEEP, type Preview } from "../schema/preview"

/** The notes of a preview, in which the columns that the caller reads itself are not said to be kept. */
export function notesWithoutRead(
  { notes, tables }: Pick<Preview, "notes" | "tables">,
  isRead: (heading: string) => boolean,
): FileNote[] {
  const kept = tables.flatMap(({ columns }) => columns).filter(({ use, heading }) => use === KEEP && !isRead(heading))
  const headings = [...new Set(kept.map(({ heading }) => heading))]
  return notes.flatMap((note) => (note.code === "columns_kept" ? listing(note.code, headings, "columns") : note))
}
