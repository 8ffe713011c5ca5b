import { writeAudit } from "@/lib/core/audit/store"
import type { Named, Writing } from "@/lib/core/contracts/change"
import type { Passing } from "@/lib/core/contracts/roles"
import { addSpeakers, findSpeaker } from "@/lib/core/people/store/speakers"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { writtenMeeting } from "../queries/plan"
import { type NamedRole, namedFor, textsOfRole, withoutName } from "../rules/named-roles"
import { resolveScope } from "../rules/resolve"
import { firstHolder, handedOn } from "../rules/stand-ins"
import { summaryChanges } from "../rules/summary"
import { openMeetings } from "./open"

/**
 * Puts one person in the place of another who chairs or speaks at a meeting: in its scope, and with name and post in its words.
 * Without a successor the person is taken out of both, and comes back only while nobody has changed the words.
 * A successor always comes into the scope, so that their own page shows the role. False: `from` does not have the role, or the meeting is closed.
 */
export async function standInAt(
  { tx, actor, event }: Writing,
  meetingId: string,
  role: NamedRole,
  { from, to, back, memo }: Passing,
): Promise<Outcome<boolean>> {
  const opened = await openMeetings(tx, actor, event.id)
  if (!opened.ok) return opened
  const before = opened.value.find(meetingId)
  if (!before || before.closed) return accept(false)
  const { participants: people } = await opened.value.roster()
  const first = firstHolder.parse(memo)
  const old = textsOfRole(before, role)
  const texts = old.map((text, at) => {
    const was = back ? first.texts[at] : undefined
    if (from) return to ? handedOn(text, { from, to, was }, people) : withoutName(text, from, people)
    return to && was !== undefined && withoutName(was, to, people) === text ? was : text
  })
  const named = namedFor(before, role)
  const inScope = from !== null && named.includes(from.id)
  // A successor who has left the list has left the scope with it.
  const isVacant = from === null || (back && people.every(({ id }) => id !== from.id))
  const hasRole =
    from !== null &&
    (inScope || !isSame(texts, old) || (!back && resolveScope(before.scopes, people, [role]).has(from.id)))
  if (!hasRole && !(isVacant && isSame(texts, first.texts))) return accept(false)

  if (from && inScope) {
    const where = { meetingId, role, participationId: from.id }
    if (!to || (back && !first.inScope)) await tx.meetingScope.deleteMany({ where })
    else await tx.meetingScope.updateMany({ where, data: { participationId: to.id } })
  } else if (to && (from && !back ? from.id !== to.id : first.inScope && !named.includes(to.id)))
    await tx.meetingScope.create({
      data: {
        meetingId,
        role,
        kind: "PERSON",
        participationId: to.id,
        moderator: first.moderator,
        position: before.scopes.length,
      },
    })
  const items =
    role === "SPEAK" ? await tx.agendaItem.findMany({ where: { meetingId }, orderBy: { position: "asc" } }) : []
  for (const [at, { id, speaker, reporterIds }] of items.entries()) {
    if (speaker === texts[at]) continue
    const handed = from
      ? reporterIds.flatMap((reporterId) => (reporterId === from.id ? (to?.id ?? []) : reporterId))
      : [...new Set([...reporterIds, ...(to ? [to.id] : [])])]
    await tx.agendaItem.update({ where: { id }, data: { speaker: texts[at], reporterIds: handed } })
  }
  const row = await tx.meeting.update({
    where: { id: meetingId },
    data: {
      ...(role === "CHAIR" ? { chairText: texts[0] } : { lostSpeaker: to === null }),
      revision: { increment: 1 },
    },
  })
  const after = await writtenMeeting(tx, row)
  opened.value.wrote([after])
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "meeting.update",
    subject: { kind: "meeting", id: meetingId, title: before.title },
    ...summaryChanges(await opened.value.summary(before), await opened.value.summary(after)),
  })
  return accept(true)
}

/** Lists a new speaker. A name that is typed for several sessions is one person. */
export async function enlistSpeaker({ tx, actor, event }: Writing, name: string): Promise<Outcome<Named>> {
  const opened = await openMeetings(tx, actor, event.id)
  if (!opened.ok) return opened
  const known = await findSpeaker(tx, event.id, name)
  if (known) {
    const { id } = await tx.participation.findFirstOrThrow({ where: { eventId: event.id, personId: known.id } })
    return accept({ id, name: known.name })
  }
  const [id = ""] = await addSpeakers(tx, actor, event, [{ name, unit: "" }])
  opened.value.wrotePeople()
  return accept({ id, name })
}
