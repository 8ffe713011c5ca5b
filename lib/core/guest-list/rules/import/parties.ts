import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { GUEST_LIST_LIMITS } from "../../schema"
import { findPartners, type PartnerChange, partnerMark, relink, spellingKey } from "../partners"
import type { PersonAnswers, Stored } from "./compare"
import { replacesEntered } from "./newer"
import { partyKey } from "./party-column"
import type { RowAnswers } from "./values"

/** `found`: what else changes. `heading`: of the column of parties. */
type File = {
  readonly rows: readonly RowAnswers[]
  readonly people: readonly PlannedPerson[]
  readonly found: readonly PersonAnswers[]
  readonly heading?: string
}

/** Somebody in the file (`at`), on the list, or both. `was` and `mark`: their party in the last file and in this one. */
type Member = {
  readonly id: string
  readonly at?: number
  readonly name: string
  readonly partnerId: string | null
  readonly hostId: string | null
  readonly was: string
  readonly mark: string
}

/** What stands for the id of the new person at this position of the file. */
export const idOfRow = (at: number): string => `row ${at}`

function membersOf({ rows, people, found }: File, { attendees, imported }: Stored): Member[] {
  const known = new Map(attendees.map((attendee) => [attendee.id, attendee]))
  const ids = people.map(({ write }, at) => (write.listed ?? write.speaker)?.id ?? idOfRow(at))
  const hosts = new Map(found.flatMap(({ joiningAt = [] }, at) => joiningAt.map((guest) => [guest, ids[at]] as const)))
  const stored = (id: string): Pick<Member, "id" | "partnerId" | "hostId" | "was"> => ({
    id,
    partnerId: known.get(id)?.partnerId ?? null,
    hostId: known.get(id)?.guestOfId ?? null,
    was: imported.get(id)?.party ?? "",
  })
  const inFile = people.map(({ write }, at): Member => {
    const own = stored(ids[at] ?? "")
    const text = rows[at]?.party
    const key = partyKey(text ?? "")
    const mark = text === undefined ? own.was : key && fingerprint(key)
    return { ...own, at, name: write.values.name, hostId: hosts.get(at) ?? own.hostId, mark }
  })
  const listed = new Set(ids)
  const others = attendees.filter(({ id }) => !listed.has(id))
  return [...inFile, ...others.map(({ id, name }): Member => ({ ...stored(id), name, mark: stored(id).was }))]
}

/** Only those move whose value differs from the last file's, so that a repeated file keeps a later edit. */
function changesOfValues({ rows, found, heading }: File, members: readonly Member[]): PartnerChange[] {
  const partnersOf = findPartners(members)
  const before = groupedBy(members, ({ was }) => was)
  return [...groupedBy(members, ({ mark }) => mark)].flatMap(([mark, all]) => {
    const moved = all.filter(({ was }) => was !== mark)
    const [first] = moved
    if (!first) return []
    // Another list numbers its parties from 1 again.
    const isNumber = /^\d+$/.test(rows[first.at ?? -1]?.party ?? "")
    const set = isNumber ? all.filter(({ at }) => at !== undefined) : all
    for (const { at = -1 } of moved)
      Object.assign(found[at]?.inFile ?? {}, { party: mark }, heading && { partyHeading: heading })
    const isParty = mark !== "" && set.length <= GUEST_LIST_LIMITS.party
    const former = first.was === "" ? [] : (before.get(first.was) ?? [])
    if (isParty && former.length === set.length && set.every(({ was }) => was === first.was)) return []
    const staying = isParty ? set.filter(({ was }) => was === mark) : []
    const anchor = staying.find(({ id }) => partnersOf(id).length > 0) ?? staying[0] ?? first
    const anchorId = anchor.hostId ?? anchor.id
    return moved.flatMap(({ id, hostId, was }): PartnerChange[] => {
      const partners = partnersOf(id)
      const leaves = was !== "" && partners.some((other) => other.was === was)
      const ownId = hostId ?? id
      return [
        ...(leaves ? [{ id, formerIds: partners.map((other) => other.id) }] : []),
        ...(isParty && ownId !== anchorId
          ? [
              { id: ownId, partnerId: anchorId, formerIds: [] },
              { id: anchorId, partnerId: ownId, formerIds: [] },
            ]
          : []),
      ]
    })
  })
}

/** Somebody who names a host and does not become their guest, because they reply for themselves, becomes their partner. */
function changesOfHosts({ rows, found }: File, members: readonly Member[], { imported }: Stored): PartnerChange[] {
  const byName = groupedBy(members, ({ name }) => spellingKey(name))
  const partnersOf = findPartners(members)
  return members.flatMap(({ id, at = -1, hostId }): PartnerChange[] => {
    const name = rows[at]?.host
    if (name === undefined) return []
    const [host, namesake] = (byName.get(spellingKey(name)) ?? []).filter((other) => other.id !== id)
    const mark = name && partnerMark(name)
    const earlier = imported.get(id)?.host ?? ""
    if (mark === earlier || (name !== "" && (!host || namesake))) return []
    Object.assign(found[at]?.inFile ?? {}, { host: mark })
    const partners = partnersOf(id)
    if (host && (hostId === host.id || host.hostId === id || partners.includes(host))) return []
    const leaves = partners.some((other) => partnerMark(other.name) === earlier)
    return [{ id, partnerId: host?.id, formerIds: leaves ? partners.map((other) => other.id) : [] }]
  })
}

/** The links that a column of parties or of hosts asks for. Adds them to the preview. */
export function compareParties(file: File, stored: Stored): PartnerChange[] {
  if (file.rows.every(({ party, host }) => party === undefined && host === undefined)) return []
  const members = membersOf(file, stored)
  const partnersBefore = findPartners(members)
  /** For each row whose partners these changes alter: the change for the preview, and whether it replaces what they had. */
  function effectsOf(changes: readonly PartnerChange[]) {
    const partnersAfter = findPartners(relink(members, changes))
    return file.people.flatMap((person, at) => {
      const id = members[at]?.id ?? ""
      const before = partnersBefore(id)
      const after = partnersAfter(id)
      const keepsAll = before.every((partner) => after.some((other) => other.id === partner.id))
      if (keepsAll && before.length === after.length) return []
      const [from = "", to = ""] = [before, after].map((partners) => partners.map(({ name }) => name).join("; "))
      const change = { label: { word: "guestList.columns.partner" }, from, to }
      return [{ id, at, person, change, replaces: !keepsAll || before.length === 0 }]
    })
  }
  const wanted = [...changesOfValues(file, members), ...changesOfHosts(file, members, stored)]
  const staying = effectsOf(wanted).filter(({ id, person, change, replaces }) => {
    const origin = stored.entered.get(id)?.partner
    return origin && replaces && !replacesEntered(person, change, origin, file.heading ?? "")
  })
  for (const { at } of staying) for (const key of ["party", "host"]) delete file.found[at]?.inFile[key]
  const stayingIds = new Set(staying.map(({ id }) => id))
  const changes = wanted.filter(({ id, partnerId = "", formerIds }) =>
    [id, partnerId, ...formerIds].every((other) => !stayingIds.has(other)),
  )
  for (const { person, change } of effectsOf(changes)) person.shown.push(change)
  return changes
}
