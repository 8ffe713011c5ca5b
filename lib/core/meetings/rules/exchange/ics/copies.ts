import { type ProgrammeNote, shorten } from "../programme"
import type { Entry } from "./entry"
import { instantAt } from "./wall"

/** Positive when `a` is newer: by SEQUENCE, else by the time of its last change (RFC 5546 §2.1.5). */
const newer = (a: Entry, b: Entry): number => a.sequence - b.sequence || a.changed - b.changed

const contentOf = ({ title, start, length, rooms }: Entry): string =>
  JSON.stringify([title, start.wall, "end" in length ? length.end.wall : length, rooms])

/**
 * One entry for each id. Of several with the same id the newest counts. Where none is newer and they differ, they are
 * different meetings of a program that numbers badly: all are kept, the later ones under ids of their own.
 */
export function withoutCopies(entries: readonly Entry[], notes: ProgrammeNote[]): Entry[] {
  const kept = new Map<string, Entry>()
  for (const entry of entries) {
    const { uid, replaces, line, title } = entry
    const time = replaces?.time
    const key = time ? `${uid}\n${instantAt(time.wall, time.zone).minutes}` : uid
    const known = kept.get(key)
    if (!known) {
      kept.set(key, entry)
      continue
    }
    const order = newer(entry, known)
    if (order === 0 && contentOf(entry) !== contentOf(known)) {
      let own = 2
      while (kept.has(`${uid}~${own}`)) own += 1
      kept.set(`${uid}~${own}`, { ...entry, uid: `${uid}~${own}` })
      notes.push({ code: "id_shared", line, title: shorten(title), other: known.line })
      continue
    }
    const [winner, older] = order > 0 ? [entry, known] : [known, entry]
    kept.set(key, winner)
    notes.push({ code: "older_copy", line: older.line, title: shorten(older.title), other: winner.line })
  }
  return [...kept.values()]
}
