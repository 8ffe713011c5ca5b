import { keepAsReceiptLinks } from "@/lib/core/accounts/store/receipt-links"
import type { Writing } from "@/lib/core/contracts/change"
import { unusedPersons } from "@/lib/core/events/store/unused-persons"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { withdrawAbout } from "@/lib/core/notices/store/withdraw"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { loadSiblingPlaces } from "@/lib/core/people/queries/placeholders"
import { ANSWERED_FIELDS } from "@/lib/core/people/schema/origins"
import { actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { inviteByMail } from "@/lib/session/invitations/store/send"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { asRemoved } from "@/lib/session/itineraries/rules/calendar-entries"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { writeVersion } from "@/lib/workflows/publishing/store/write-version"

/** What a participation says of its holder rather than of the place. */
export const NO_NEEDS = { diet: "", accessNeeds: "", wheelchair: false, nearExit: false, companions: 0 } as const

/** The relations that belong to the place, or that `vacate` clears. Any other, such as a bed or a task, needs a late change. */
const HANDLED: readonly string[] = [
  "seats",
  "scopes",
  "links",
  "receipts",
  "presence",
  "mealChoices",
  "rideChoices",
  "answerOrigins",
  "unusedReplies",
]

const DISHES = { question: { kind: "MEAL" } } as const

async function hasOwnRecords(tx: Tx, id: string, keepsCheckIn: boolean): Promise<boolean> {
  const { eventId, person, _count } = await tx.participation.findUniqueOrThrow({
    where: { id },
    select: { eventId: true, person: true, _count: true },
  })
  const absence = { participationId: id, decision: "APPROVED", answer: { not: "ATTEND" }, endedAt: null } as const
  if ((await tx.presence.count({ where: absence })) > 0) return true
  if (person.isPlaceholder) return false
  const registered = { eventId, OR: [{ memberIds: { has: id } }, { entries: { some: { participationId: id } } }] }
  const answers = _count.answers && (await tx.questionAnswer.count({ where: { participationId: id, NOT: DISHES } }))
  return (
    Object.entries({ ..._count, answers }).some(([relation, count]) => count > 0 && !HANDLED.includes(relation)) ||
    (!keepsCheckIn && (await tx.register.count({ where: registered })) > 0)
  )
}

const releasedFrom = (eventId: string): string => `released ${eventId}`

/** Whether a message is known to have reached one of these places. */
export async function hasHeard(tx: Tx, ids: string[]): Promise<boolean> {
  const participationId = { in: ids }
  const pages = ids.map((id) => ({ payload: { path: ["pageOf"], equals: id } }))
  return (
    (await tx.noticeRecipient.count({ where: { participationId, readAt: { not: null } } })) > 0 ||
    (await tx.handMessage.count({ where: { participationId, toldAt: { not: null } } })) > 0 ||
    (await tx.outboxMessage.count({ where: { OR: pages, sentAt: { not: null } } })) > 0
  )
}

/** Tells somebody that they are no longer expected, and clears their calendar. */
async function tellFormerHolder({ tx, event, now }: Writing, id: string, personId: string): Promise<void> {
  const plan = (await latestPublished(tx, event.id))?.snapshot
  const entries = (plan && itinerariesOf(plan, new Set([id])).get(id)) ?? []
  await inviteByMail(tx, event, [[id, entries.map(asRemoved)]], now)
  // The cancellation must not lead to the page of the next holder.
  await tx.$executeRaw`
    UPDATE "OutboxMessage" SET payload = jsonb_set(payload - 'pageOf', '{text}', payload->'subject')
    WHERE payload->>'pageOf' = ${id} AND payload->'calendar'->>'cancelled' = 'true'`
  const next = entries.find(({ cancelled, endsAt }) => !cancelled && new Date(endsAt) > now)
  const until = next && Math.max(...entries.map(({ endsAt }) => toMinutes(new Date(endsAt))))
  const contact = `${event.settings.contactName} ${event.settings.contactPhone}`.trim()
  const words = (locale: Locale): ToldWords => {
    const t = wordsFor(locale, "placeholders")
    const time = next ? dayAndTime(new Date(next.startsAt), event.zone, locale) : "none"
    const contactLine = contact && `\n${wordsFor(locale, "notices")("meeting.contact", { contact })}`
    return {
      title: t("released.title"),
      body: t("released.body", { event: event.title, time }) + contactLine,
      lines: [],
      whole: { about: releasedFrom(event.id), until },
    }
  }
  await tellPersons(
    tx,
    { noun: "unit", causeEventId: event.id, topic: event.shortTitle, personIds: [personId], words },
    now,
  )
}

/**
 * Takes from a place all that is its holder's own: links, messages, answers and needs. A placeholder's link and waiting messages pass
 * to the unit's next placeholder; the last one's link stays the unit's. Returns the holder's person id. Refuses holder_has_records.
 * `keepsCheckIn`: the check-in was the place's, as when the door learns that somebody else has come.
 */
export async function vacate(
  writing: Writing,
  id: string,
  { isUndo = false, isCorrection = false, keepsCheckIn = false } = {},
): Promise<Outcome<string>> {
  const { tx } = writing
  const place = await tx.participation.findUnique({ where: { id }, select: { person: true } })
  if (!place) return refuse({ code: "no_such_person" })
  const { person } = place
  if (await hasOwnRecords(tx, id, keepsCheckIn)) return refuse({ code: "holder_has_records", name: person.name })
  const where = { participationId: id }
  const nextId = (await loadSiblingPlaces(id, tx))?.ids.find((other) => other !== id)
  if (nextId) {
    await tx.personalLink.updateMany({ where, data: { participationId: nextId } })
    await tx.heardFact.updateMany({ where, data: { participationId: nextId } })
    await tx.handMessage.updateMany({ where, data: { participationId: nextId } })
    await tx.$executeRaw`
      UPDATE "OutboxMessage" SET payload = replace(payload::text, ${id}, ${nextId})::jsonb WHERE payload->>'pageOf' = ${id}`
  } else if (person.isPlaceholder) await keepAsReceiptLinks(tx, id, { eventId: writing.event.id, unit: person.unit })
  if (!person.isPlaceholder) {
    // Once the notice is out, the unit may have told them without the office knowing.
    const isAnnounced = !isUndo && (await tx.noticeRecipient.count({ where })) > 0
    // A misspelled name is nobody who could be told.
    if (!isCorrection && (isAnnounced || (await hasHeard(tx, [id])))) await tellFormerHolder(writing, id, person.id)
    await tx.participation.update({ where: { id }, data: NO_NEEDS })
    if (!isUndo) await tx.questionAnswer.deleteMany({ where: { ...where, ...DISHES } })
    await tx.answerOrigin.deleteMany({ where: { ...where, OR: [{ part: { in: [...ANSWERED_FIELDS] } }, DISHES] } })
    await tx.unusedReply.deleteMany({ where })
    await tx.checkInCard.deleteMany({ where })
    await tx.mealChoice.deleteMany({ where })
    await tx.bedNeed.deleteMany({ where })
    await tx.arrival.deleteMany({ where })
    await tx.subsidyClaim.deleteMany({ where })
  }
  await tx.outboxMessage.deleteMany({ where: { payload: { path: ["pageOf"], equals: id } } })
  await tx.heardFact.deleteMany({ where })
  await tx.handMessage.deleteMany({ where })
  await tx.personalLink.deleteMany({ where })
  await tx.invitation.deleteMany({ where })
  await tx.channelChoice.deleteMany({ where })
  await tx.unitReply.deleteMany({ where })
  await tx.presence.deleteMany({ where })
  // Written notices still concern the place. The notice of the plan is sent anew.
  await tx.noticeRecipient.deleteMany({ where: { ...where, notice: { kind: "PUBLISHED" } } })
  await tx.noticeRecipient.updateMany({ where, data: { readAt: null } })
  return accept(person.id)
}

/** These stay as they were frozen, whatever the draft says by now. */
const PLACE_FIELDS = ["category", "rank", "listNumber", "duty", "groupRole", "presidiumDuty", "executiveGroup"] as const
const GROUP_FIELDS = ["groupId", "groupName", "groupShortName", "groupPosition"] as const

/** Deletes the former holders whom nothing needs, and publishes the new ones without anything else of the draft. */
export async function finishHandOver(
  { tx, actor, event, now }: Writing,
  ids: readonly string[],
  formerIds: readonly string[],
): Promise<void> {
  const unused = (await unusedPersons(tx, formerIds)).map(({ id }) => id)
  await tx.person.deleteMany({
    where: {
      id: { in: unused },
      liaisonOf: { none: {} },
      headOf: { none: {} },
      leaderRanks: { none: {} },
      veteran: null,
    },
  })
  const holders = new Map((await participantsOf(event.id, tx, ids)).map((person) => [person.id, person]))
  await withdrawAbout(
    tx,
    [...holders.values()].map(({ personId }) => ({ personId, about: releasedFrom(event.id) })),
  )
  const holderIds = new Set([...holders.values()].map(({ personId }) => personId))
  const withHolders = (plan: PlanSnapshot): PlanSnapshot => ({
    ...plan,
    people: plan.people
      .filter((old) => holders.has(old.id) || !holderIds.has(old.personId))
      .map((old) => {
        const holder = holders.get(old.id)
        return holder ? { ...holder, ...pick(old, [...PLACE_FIELDS, ...GROUP_FIELDS]) } : old
      }),
  })
  // `event` was read before this change raised the revision. A version that matched the draft still does.
  const revisionAfter = (revision: number): number => revision + Number(revision === event.draftRevision)
  // A proposal that waits for its check would bring the former holders back.
  const waiting = await tx.planVersion.findMany({
    where: { eventId: event.id, status: { in: ["PROPOSED", "CHECKED"] } },
  })
  for (const { id, snapshot, draftRevision } of waiting) {
    const frozen = JSON.stringify(planFormat.freeze(withHolders(planFormat.open(snapshot))))
    await tx.$executeRaw`
      UPDATE "PlanVersion" SET snapshot = ${frozen}::jsonb, "draftRevision" = ${revisionAfter(draftRevision)} WHERE id = ${id}`
  }
  const last = await latestPublished(tx, event.id)
  if (!last?.snapshot.people.some(({ id }) => holders.has(id))) return
  const draftRevision = revisionAfter(last.draftRevision)
  const head = { eventId: event.id, draftRevision, authorId: actorId(actor), authorName: actor.name, proposedAt: now }
  await publish(tx, actor, event, await writeVersion(tx, head, withHolders(last.snapshot)), now, null, ids)
}
