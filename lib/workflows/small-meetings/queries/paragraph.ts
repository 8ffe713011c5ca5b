import { withoutCalls } from "@/lib/core/meetings/rules/call-text"
import { isPendingName } from "@/lib/core/people/rules/import/placeholder-text"
import type { Actor } from "@/lib/kernel/actor"
import { runAside } from "@/lib/platform/aside"
import type { Tx } from "@/lib/platform/db"
import { isShortText } from "@/lib/platform/short-text"
import { loadKnowledge } from "@/lib/workflows/placeholders/queries/knowledge"
import { readAttendees, spansWith } from "@/lib/workflows/placeholders/rules/paste/attendees"
import { lookupIn } from "@/lib/workflows/placeholders/rules/paste/lookup"
import { hasWords, markLine, splitLines, unusedWords } from "@/lib/workflows/placeholders/rules/paste/marks"
import { lineDigest } from "@/lib/workflows/placeholders/rules/paste/read-paste"
import type { OfficeKnowledge } from "@/lib/workflows/placeholders/schema/paste"
import type { Invited, Invitee } from "../schema/people"

const NO_CONTACT = { name: "", phone: "", email: "" }

/** A row of a list has cells or an address, or says that its name is to come. */
const isListRow = (line: string): boolean =>
  /\t|\d{7}|@/u.test(line) || line.split(/[\s,，()（）]/u).some(isPendingName)

/** @public The worker process imports it by name. */
export async function readParagraphHere(text: string, known: OfficeKnowledge): Promise<Invited | null> {
  const lines = splitLines(text.trim())
  const lookup = lookupIn(known)
  const attendees = readAttendees(lines, lookup)
  const { mentions } = attendees
  const places = mentions.filter(({ readings, doubt }) => readings[0].person === null && doubt === null)
  // Names with a unit or two among them are a list, whose unknown names the form asks about.
  const isMostlyNames =
    places.length * 2 <= mentions.length && places.every(({ readings }) => readings[0].askedFor === "")
  if (
    !attendees.callsUnits ||
    (isMostlyNames && mentions.every(({ doubt }) => doubt !== "unit" && doubt !== "count")) ||
    mentions.every(({ doubt }) => doubt)
  )
    return null
  const counts = new Map<string, number>()
  const people = mentions
    .filter(({ doubt }) => doubt === null)
    .map(({ readings: [{ unit, askedFor, isObserver, person }] }): Invitee => {
      const { personId = null, name = unit, post = askedFor } = person ?? {}
      const same = `${name} ${post}`.slice(0, 200)
      counts.set(same, (counts.get(same) ?? 0) + 1)
      const key = personId ?? `${same} ${counts.get(same)}`
      const part = isObserver ? "OBSERVER" : "DEPUTY"
      return {
        key,
        personId,
        name,
        unit,
        post,
        phone: "",
        email: "",
        part,
        ...(!person && { placeholder: NO_CONTACT }),
      }
    })
  const spans = spansWith(attendees, mentions)
  const source = lines.map((line, at) => markLine(line, spans[at] ?? []))
  const offered = mentions.filter(({ doubt }) => doubt !== null)
  const isSettled = (at: number): boolean => !source[at]?.some(({ use }) => use === "unused" || use === "offered")
  const settledLines = lines.filter((line, at) => hasWords(line) && isSettled(at)).map((line) => lineDigest(line))
  return {
    people,
    questions: [],
    unread: [],
    paragraph: { source, settledLines, open: offered.length + unusedWords(source).length },
  }
}

const readParagraphAside = runAside(
  "lib/workflows/small-meetings/queries/paragraph",
  { readParagraphHere },
  { unless: isShortText },
)

/**
 * The people and places of a notice's paragraph of attendees. Null for a list of names. What is doubtful is left for the table of
 * places, which opens with this text.
 */
export async function invitedByParagraph(tx: Tx, actor: Actor, text: string): Promise<Invited | null> {
  const written = splitLines(text.trim()).filter(hasWords)
  if (withoutCalls(text) !== text || written.filter(isListRow).length * 2 >= written.length) return null
  return readParagraphAside(text, await loadKnowledge(tx, actor, text))
}
