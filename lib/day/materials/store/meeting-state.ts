import type { MeetingNow, MeetingStateAnswers, OpenMatter } from "@/lib/core/contracts/meeting-state"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { seatValues } from "@/lib/core/venues/rules/seat-name"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { SentenceValue } from "@/lib/kernel/sentence"
import { db, type Tx } from "@/lib/platform/db"
import { type LocatedCopy, locatedCopies } from "../queries/copy-desk"
import { materialsOf } from "../queries/materials"
import { copyNumberText } from "../rules/copies"
import { isMissing } from "../rules/standing"
import { returnMeetingOf } from "../rules/times"
import { labelOf, materialPath } from "../rules/words"

/** Beyond so many, the missing copies of a paper are counted and not named. */
const NAMED = 8

async function missingAt({ event, meeting }: MeetingNow, tx: Tx) {
  const papers = (await materialsOf(event.id, tx)).filter(({ copies }) => copies.some(isMissing))
  if (papers.length === 0) return []
  const state = await stateOfEvent(event.id, tx)
  const found = []
  for (const material of papers.filter((paper) => returnMeetingOf(paper, state)?.id === meeting.id))
    found.push({ material, copies: (await locatedCopies(material, state, tx)).filter(isMissing) })
  return found
}

const valuesOf = ({ number, name, seat, door, seen, signedBy }: LocatedCopy): Record<string, SentenceValue> => ({
  ...seatValues(seat ?? { section: "", row: "", label: "" }),
  number: copyNumberText(number),
  name,
  seated: String(seat !== null),
  way: seen?.leftAt ? "left" : door ? "near" : "none",
  door: seen?.leftAt ? seen.door : door,
  signed: String(signedBy !== ""),
})

export const stillOpen: MeetingStateAnswers["stillOpen"] = async (at) =>
  (await missingAt(at, db())).flatMap(({ material, copies }): OpenMatter[] => {
    const path = `${materialPath(material)}#copies`
    const title = labelOf(material)
    if (copies.length > NAMED)
      return [{ path, sentence: { key: "stillOpen.many", values: { title, count: copies.length } } }]
    return copies.map((copy) => ({ path, sentence: { key: "stillOpen.copy", values: { ...valuesOf(copy), title } } }))
  })

/** A meeting is not closed over a numbered copy for which nobody has signed. Refuses copies_missing. */
export const onStateChange: MeetingStateAnswers["onStateChange"] = async (change) => {
  if (change.after.phase !== "closed" || change.before.phase === "closed") return accept(null)
  for (const { material, copies } of await missingAt(change, change.tx)) {
    const unsigned = copies.filter(({ signedBy }) => signedBy === "")
    const names = unsigned.slice(0, NAMED).map(({ number, name }) => `${copyNumberText(number)} ${name}`)
    if (unsigned.length > 0)
      return refuse({ code: "copies_missing", title: labelOf(material), count: unsigned.length, names })
  }
  return accept(null)
}
