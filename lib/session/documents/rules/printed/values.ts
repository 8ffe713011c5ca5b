import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { officeProfile } from "@/lib/kernel/office-profile"
import { oncePer, Recent } from "@/lib/kernel/recent"
import { type DocumentInput, isSmallCard } from "../../schema"
import type { CardFact } from "../../schema/cards"
import type { CardValues } from "../../schema/printed"
import { buildDocument } from "../build"
import { markMeals, withHonorific } from "../dinner/dinner"
import { assemblyOn, meetingOf, type Paper, shortAddition } from "../paper"
import { programmeGrid } from "../programme/grid"
import { programmeList } from "../programme/list"
import { roomSigns } from "../programme/room-signs"
import { sessionLists } from "../programme/session-lists"
import { scheduleDocument } from "../schedule"

// A print is recorded with hashes of the values that it shows, so the print log holds no meals or needs. It is outdated when the
// same values, taken from today's paper, hash differently.

/** The hash of what one line or card shows; "" if it shows none of these values. */
export const hashValues = (id: string, ...values: readonly unknown[]): string =>
  values.some(Boolean) ? fingerprint(JSON.stringify([id, ...values])) : ""

/** Each person's meal mark on this paper. */
export const marksOn = oncePer((paper: Paper) => markMeals(paper, [...(paper.diners?.keys() ?? [])]).marks)

/** The honorific that a paper adds to this name. */
export const honorificOn = (paper: Paper, id: string, name: string): string =>
  withHonorific(paper, id, name).replace(name, "")

/** What a card of this format shows besides name, post and seat. */
export function cardValues(paper: Paper, { id, name, group }: CardFact, format: string): CardValues {
  const isSmall = isSmallCard(format)
  return {
    mark: hashValues(id, isSmall && marksOn(paper).get(id)),
    title: hashValues(id, honorificOn(paper, id, name)),
    edge: hashValues(id, isSmall ? shortAddition(paper, id) : group),
  }
}

export const PROGRAMME_KINDS = ["schedule", "programme-grid", "room-signs", "session-lists"] as const
export type ProgrammeKind = (typeof PROGRAMME_KINDS)[number]

/** What each paper of the programme says, for all days. */
const PROGRAMME: Readonly<Partial<Record<DocumentInput["kind"], (paper: Paper) => unknown>>> = {
  schedule: (paper) => {
    if (!ASSEMBLIES[assemblyOn(paper).assembly].followsCongressRules) return programmeList(paper).days
    const { days, rooms } = scheduleDocument(paper)
    return [days, rooms]
  },
  "programme-grid": (paper) => programmeGrid(paper)?.pages,
  "room-signs": (paper) => roomSigns(paper)?.signs,
  "session-lists": (paper) => sessionLists(paper)?.lists,
}

const hashPart = oncePer((part: object) => fingerprint(JSON.stringify(part instanceof Map ? [...part] : part)))

/** Names what a document is built from. A reply that changes one session's list leaves the keys of the others. */
export function sourceKey(paper: Paper, input: Partial<DocumentInput>): string {
  const { plan, diners, honorifics, barred, assembly, small, contact } = paper
  const { meetings, seating, ...rest } = plan
  const own = input.meeting
    ? [meetingOf(paper, input.meeting), seating.find(({ meetingId }) => meetingId === input.meeting)]
    : [...meetings, ...seating]
  const parts = [...Object.values(rest), ...own, diners, honorifics]
  const hashes = parts.map((part) => (part instanceof Object ? hashPart(part) : part))
  return fingerprint(
    JSON.stringify([hashes, meetings.length, barred, assembly, small, contact, input, officeProfile()]),
  )
}

/** The checks compare the same prints after every edit, and a chart or a long list of names is slow to build. */
const digests = new Recent<string>(2000)

/** The hash of all that a document says. `paper` has no version, author or time of printing. */
export function documentDigest(paper: Paper, input: DocumentInput): string {
  const key = sourceKey(paper, input)
  const build = PROGRAMME[input.kind] ?? (() => buildDocument(paper, input, new Map())?.data)
  return digests.get(key) ?? digests.set(key, fingerprint(JSON.stringify(build(paper) ?? null)))
}
