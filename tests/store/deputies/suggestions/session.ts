import { readItems } from "@/lib/deputies/suggestions/queries/items"
import { textMark } from "@/lib/deputies/suggestions/rules/text"
import { intakeInput, type LinkedAuthor, type OwnStep, ownDraftInput } from "@/lib/deputies/suggestions/schema/inputs"
import type { Item } from "@/lib/deputies/suggestions/schema/item"
import { saveIntake } from "@/lib/deputies/suggestions/store/intakes"
import { saveOwnDraft } from "@/lib/deputies/suggestions/store/own-draft"
import { takeOwnStep } from "@/lib/deputies/suggestions/store/own-steps"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { manyDeputies } from "@/tests/support/large-event"
import { makeUser } from "@/tests/support/users"

/** Noon of the session's second day in Shanghai, and a day before. */
export const DEADLINE = new Date("2027-01-14T04:00:00Z")
export const EARLY = new Date("2027-01-13T04:00:00Z")
export const LATE = new Date(DEADLINE.getTime() + 1)

export type Session = {
  eventId: string
  intakeId: string
  organiser: UserActor
  deputy: (at: number) => LinkedAuthor
}

/** A session with an intake whose motions need three signers. `tag` tells several apart. */
export async function sessionWithIntake(tag: string, people = 6): Promise<Session> {
  const title = `第${tag}次会议`
  const { id: eventId } = await db().event.create({
    data: { title, shortTitle: title, startsOn: "2027-01-13", endsOn: "2027-01-15" },
  })
  await manyDeputies(eventId, { people, delegations: 2, tag })
  const organiser = await makeUser(`organiser${tag}`, "ORGANISER", { eventId })
  await db().suggestionDesk.updateMany({ data: { userIds: { push: organiser.id } } })
  const input = {
    intakeId: newId(),
    title,
    year: 2027,
    source: `event:${eventId}`,
    signersNeeded: 3,
    motionDeadline: "2027-01-14T12:00",
  }
  const { intakeId } = accepted(await saveIntake(organiser, intakeInput.parse(input), EARLY))
  const places = await db().participation.findMany({
    where: { eventId },
    include: { person: true },
    orderBy: { listNumber: "asc" },
  })
  const deputy = (at: number): LinkedAuthor => {
    const place = places[at]
    if (!place) throw new Error(`no deputy ${at}`)
    return { kind: "delegate", eventId, participationId: place.id, personId: place.personId, name: place.person.name }
  }
  return { eventId, intakeId, organiser, deputy }
}

export async function itemOf(id: string): Promise<Item> {
  const [item] = await readItems(db(), { id })
  if (!item) throw new Error(`no item ${id}`)
  return item
}

export const TEXT = { title: "关于修路的建议", cause: "路不好走。", grounds: "路面破损。", plan: "重新铺设。" }

export const draftOf = ({ intakeId }: Session, fields: object = {}) =>
  ownDraftInput.parse({ ...TEXT, itemId: newId(), intakeId, kind: "suggestion", invited: [], ...fields })

/** A step on the text as it stands. */
export const step = async (author: LinkedAuthor, itemId: string, name: OwnStep, now = EARLY) =>
  takeOwnStep(author, { itemId, step: name, seen: textMark((await itemOf(itemId)).text), reason: "" }, now)

/** The first of the deputies writes, the others sign, and it is handed in. Returns its id. */
export async function handedIn(
  session: Session,
  [lead = 0, ...others]: number[],
  fields: object = {},
): Promise<string> {
  const input = draftOf(session, { invited: others.map((at) => session.deputy(at).personId), ...fields })
  accepted(await saveOwnDraft(session.deputy(lead), input, EARLY))
  for (const at of others) accepted(await step(session.deputy(at), input.itemId, "sign"))
  accepted(await step(session.deputy(lead), input.itemId, "handIn"))
  return input.itemId
}
