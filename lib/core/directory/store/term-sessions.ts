import { loadTerms } from "@/lib/core/events/queries/terms"
import { nextShortTitle, sessionIn } from "@/lib/core/events/rules/next-session"
import { withOrdinal } from "@/lib/core/events/rules/series"
import { retitle, termIdOn } from "@/lib/core/events/rules/terms"
import { eventSettings } from "@/lib/core/events/schema"
import { checkTerm } from "@/lib/core/events/store/check-term"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { inParts } from "@/lib/core/people/store/in-parts"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { holdsOn } from "../queries/bodies"
import type { BodyHead } from "../schema/body"

/** Has a session whose list is of the term `fromId` offered the members of the term `bodyId`, also if the list was copied or imported. */
export async function offerNewList(
  tx: Tx,
  { id: eventId, startsOn }: { id: string; startsOn: string },
  fromId: string,
  bodyId: string,
): Promise<void> {
  const taking = { eventId, bodyId }
  const taken = (await tx.eventBody.findFirst({ where: taking })) ?? (await tx.eventBody.create({ data: taking }))
  const members = await tx.bodyMember.findMany({
    where: { OR: [{ bodyId: fromId }, { bodyId, ...holdsOn(startsOn) }] },
    orderBy: { fromDay: "desc" },
  })
  const byPerson = groupedBy(members, ({ personId }) => personId)
  const places = await tx.participation.findMany({ where: { eventId, ...ON_LIST } })
  const known = places.flatMap(({ personId, duty: role, rank, category }) => {
    const own = byPerson.get(personId) ?? []
    const former = own.find((member) => member.bodyId === fromId)
    // A guest who has become a member is offered as a change of their place.
    const before = former ?? (own[0] && { ...own[0], role, rank, category })
    return before
      ? [{ ...pick(before, ["personId", "role", "rank", "category", "delegation"]), eventBodyId: taken.id }]
      : []
  })
  for (const part of inParts(known)) await tx.takenMember.createMany({ data: part, skipDuplicates: true })
}

/** Gives the copy of an event of `from` to the term in force on its days, and returns its title. Refusals: as `checkTerm`. */
export async function placeCopyInTerm(tx: Tx, eventId: string, from: BodyHead): Promise<Outcome<string>> {
  const where = { id: eventId }
  const event = await tx.event.findUniqueOrThrow({ where })
  const bodyId = termIdOn(await loadTerms(tx), from.id, event.startsOn)
  const inTerm = await checkTerm(tx, bodyId, event.startsOn, event.endsOn)
  if (!inTerm.ok) return inTerm
  await tx.event.update({ where, data: { bodyId } })
  if (bodyId === from.id) return accept(event.title)
  const { term } = await tx.body.findUniqueOrThrow({ where: { id: bodyId } })
  const number = await tx.event.count({ where: { bodyId, kind: event.kind, startsOn: { lte: event.startsOn } } })
  const renamed = term === "" ? event.title : retitle(event.title, from.term, term)
  // Only a title that names the wrong term has the wrong number too.
  const title = renamed === event.title ? renamed : withOrdinal(renamed, number)
  const sessionOfTerm = sessionIn(title)?.sessionOfTerm ?? Math.min(number, 20)
  const settings = { ...eventSettings.parse(event.settings), term, sessionOfTerm }
  await tx.event.update({ where, data: { title, shortTitle: nextShortTitle(event, title), settings } })
  await offerNewList(tx, event, from.id, bodyId)
  return accept(title)
}
