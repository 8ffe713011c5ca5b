import type { z } from "zod"
import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import { mayRunEvent } from "@/lib/core/events/policy"
import { isCalledOff, isPastReplies } from "@/lib/core/events/queries/closed"
import { inEventAs } from "@/lib/core/events/store/lock"
import { updateKept } from "@/lib/core/imports/rules/kept"
import { KEPT_LIMITS, keptColumns } from "@/lib/core/imports/schema/kept"
import { aboutOfNotice } from "@/lib/core/notices/store/answer"
import { loadEnteredAnswers } from "@/lib/core/people/queries/origins"
import { patchParticipant } from "@/lib/core/people/store/edit"
import { recordOrigins } from "@/lib/core/people/store/origins"
import { decideAnswer } from "@/lib/core/presence/rules/answer"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import type { AnswerFields } from "@/lib/core/presence/schema"
import type { About } from "@/lib/core/presence/store/say"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import { type Actor, isLinkHolder, THE_PROGRAM } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportBlock } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { handOutReport } from "@/lib/session/documents/store/report"
import { workerIn } from "@/lib/session/tasks/store/worker"
import { openNoticesOf } from "../queries/open-notices"
import { replyMarksOf } from "../queries/unit-page"
import { answerableBy, keptOfReplies, unitMembersOf, waitingRepliesOf } from "../queries/units"
import { contradictsAttending, memberSeen, needsOfReply, undoesEntry } from "../rules/replies"
import { replyTable } from "../rules/sheet"
import {
  type adoptRepliesInput,
  type noticeReplyInput,
  type repliesInput,
  type settleReplyInput,
  type UnitReply,
  type unitPaperInput,
  unitReply,
} from "../schema"

const aboutEvent = { ...WHOLE_EVENT, noticeId: null }

/** Locks the event. What a unit's link may do there is decided by `answerableBy`. */
const lockFor = (tx: Tx, actor: Actor, eventId: string): ReturnType<typeof workerIn> =>
  workerIn(tx, actor.kind === "standingLink" ? THE_PROGRAM : actor, eventId)

async function sayForMember(
  tx: Tx,
  actor: Actor,
  eventId: string,
  id: string,
  answer: { about: About; fields: AnswerFields },
  now: Date,
) {
  const person = await lockPresence(tx, eventId, id)
  return person
    ? sayPresence(tx, actor, person, { ...answer, seenVersion: null }, now)
    : refuse({ code: "no_such_person" })
}

/** `isTyped`: in the form of one person. `isFile`: read from a file or a pasted table. */
type Replies = z.output<typeof repliesInput> & { readonly isTyped?: boolean; readonly isFile?: boolean }

/** `takeReplies` in a transaction that has locked the event. */
export async function writeReplies(
  tx: Tx,
  actor: Actor,
  { eventId, lines, isTyped, isFile }: Replies,
  now: Date,
): Promise<Outcome<number>> {
  const found = await answerableBy(actor, eventId, tx)
  if (!found) return refuse({ code: "not_allowed" })
  if (await isCalledOff(eventId, tx)) return refuse({ code: "called_off" })
  if (isLinkHolder(actor) && (await isPastReplies(eventId, null, now, tx))) return refuse({ code: "replies_closed" })
  const marks = await replyMarksOf(found.members, tx)
  // The office's import is planned anew in this transaction. A unit confirms the lines of a page, which may be old.
  const entered = isFile && isLinkHolder(actor) ? await loadEnteredAnswers(tx, eventId) : null
  for (const { participationId, keptColumns: further = [], ...content } of lines) {
    const member = found.members.find(({ id }) => id === participationId)
    if (!member) return refuse({ code: "no_such_person" })
    const sound = decideAnswer(null, content, member.category, found.gathering)
    if (!sound.ok) return sound
    if (undoesEntry(member, content, entered?.get(member.id)?.reply, true)) continue
    const { reply } = member
    if (isTyped && contradictsAttending(content, reply)) return refuse({ code: "attends_with_reason", input: "answer" })
    // The same file sent again asks for nothing again, also after a refusal. After a move it is the answer to that.
    const isRepeated =
      reply &&
      member.standing !== "unanswered" &&
      isSame(unitReply.parse(reply), content) &&
      !marks.get(member.id)?.isBeforeMove
    const stored = further.length > 0 ? await tx.unitReply.findUnique({ where: { participationId } }) : null
    const { kept, changes } = updateKept(keptColumns.parse(stored?.keptColumns), further)
    const keeps = changes.length > 0 ? { keptColumns: kept.slice(0, KEPT_LIMITS.columns) } : null
    if (isRepeated && !keeps) continue
    const receipt =
      !isRepeated && (member.standing === "unanswered" || member.presenceId === reply?.presenceId)
        ? await sayForMember(tx, actor, eventId, participationId, { about: aboutEvent, fields: content }, now)
        : null
    if (receipt && !receipt.ok) return receipt
    if (receipt?.value.changed && isFile) await recordOrigins(tx, [{ id: participationId, key: "reply" }], "FILE", now)
    const adopted = isSame(reply ? needsOfReply(reply) : {}, needsOfReply(content)) && (reply?.adopted ?? true)
    const data = {
      content,
      adopted,
      authorName: actor.name,
      at: now,
      presenceId: receipt?.value.presenceId ?? "",
      yieldsToId: "",
      ...keeps,
    }
    await tx.unitReply.upsert({
      where: { participationId },
      create: { ...data, participationId },
      update: (isRepeated && keeps) || data,
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "receipt.update",
      subject: { kind: "participation", id: participationId, title: member.name },
      after: { answer: content.answer, _unlisted: true },
    })
  }
  return accept(lines.length)
}

/**
 * Takes a unit's receipt, all lines or none. It becomes the answer of those who have given none themselves; an answer of their own
 * is never overwritten. Refusals: not_allowed, called_off, replies_closed, attends_with_reason, no_such_person, and those of `decideAnswer` and `lockForDay`.
 */
export const takeReplies = (actor: Actor, input: Replies, now: Date) =>
  inTransaction<Outcome<number>>(async (tx) => {
    const worker = await lockFor(tx, actor, input.eventId)
    return worker.ok ? writeReplies(tx, actor, input, now) : worker
  })

/** What a receipt says of the person's own data. What it leaves empty stays as it is. */
const patchOf = (reply: UnitReply): Partial<Pick<UnitReply, "diet" | "wheelchair" | "companions">> =>
  pick(
    reply,
    (["diet", "wheelchair", "companions"] as const).filter((field) => reply[field]),
  )

/** Adopts all waiting receipts that raise no doubt, if they are those that were shown. Returns how many. Refuses changed_meanwhile. */
export const adoptReplies = (actor: Actor, { eventId, seen }: z.output<typeof adoptRepliesInput>) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx): Promise<Outcome<number>> => {
    const found = await answerableBy(actor, eventId, tx)
    if (!found) return refuse({ code: "not_allowed" })
    const { clear, seen: present } = await waitingRepliesOf(found.event, found.members, tx)
    if (present !== seen || clear.length === 0) return refuse({ code: "changed_meanwhile" })
    for (const { id, reply } of clear) {
      const patch = patchOf(reply)
      const patched = Object.keys(patch).length > 0 ? await patchParticipant(tx, actor, { eventId, id, patch }) : null
      if (patched && !patched.ok) return patched
    }
    await tx.unitReply.updateMany({
      where: { participationId: { in: clear.map(({ id }) => id) } },
      data: { adopted: true },
    })
    await writeAudits(
      tx,
      actor,
      clear.map(({ id, name }) => ({
        eventId,
        action: "receipt.check",
        subject: { kind: "participation", id, title: name },
      })),
    )
    return accept(clear.length)
  })

/**
 * Chooses between somebody's own answer and their unit's, or adopts what the unit says of diet, wheelchair and companions as the
 * person's data. What the receipt leaves empty stays as it is. Refuses changed_meanwhile.
 */
export const settleReply = (
  actor: Actor,
  { eventId, participationId, how, seen }: z.output<typeof settleReplyInput>,
  now: Date,
) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx): Promise<Outcome<null>> => {
    const [member] = await unitMembersOf(eventId, tx, [participationId])
    if (!member?.reply || memberSeen(member) !== seen) return refuse({ code: "changed_meanwhile" })
    const { reply } = member
    const patch = patchOf(reply)
    const patched = how === "adopt" ? await patchParticipant(tx, actor, { eventId, id: participationId, patch }) : null
    if (patched && !patched.ok) return patched
    const receipt =
      how === "unit"
        ? await sayForMember(tx, actor, eventId, participationId, { about: aboutEvent, fields: reply }, now)
        : null
    if (receipt && !receipt.ok) return receipt
    await tx.unitReply.update({
      where: { participationId },
      data: {
        own: { yieldsToId: member.presenceId },
        unit: { presenceId: receipt?.value.presenceId },
        adopt: { adopted: true },
      }[how],
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "receipt.check",
      subject: { kind: "participation", id: participationId, title: member.name },
    })
    return accept(null)
  })

/** The receipt of a unit ("" for all), to fill in. Refuses nothing_to_print. */
export async function printReceipt(
  actor: Actor,
  { eventId, unit, format }: z.output<typeof unitPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await answerableBy(actor, eventId)
  const members = found?.members.filter(({ units }) => unit === "" || units.includes(unit)) ?? []
  if (!found || members.length === 0) return refuse({ code: "nothing_to_print" })
  const t = wordsFor(when.locale, "unitReceipts")
  const blocks: ReportBlock[] = [
    replyTable(members, t, format === "pdf", await keptOfReplies(actor, eventId)),
    { kind: "signatures", labels: [t("signedBy"), t("seal")] },
  ]
  const report = {
    blocks,
    landscape: true,
    title: t("title"),
    subtitle: `${found.event.title} ${unit || listed(found.units, when.locale)}`,
  }
  return handOutReport(actor, found.event, { report, format, people: members.map(({ id }) => id) }, when)
}

/**
 * A liaison's answer to a notice about one meeting or one question, only for those who are still silent. Refusals: not_allowed,
 * changed_meanwhile, substitute_for_one, and those of `decideAnswer`.
 */
export const replyToNotice = (
  actor: Actor,
  { eventId, noticeId, participationId, ...fields }: z.output<typeof noticeReplyInput>,
  now: Date,
) =>
  inTransaction<Outcome<number>>(async (tx) => {
    const worker = await lockFor(tx, actor, eventId)
    if (!worker.ok) return worker
    const found = await answerableBy(actor, eventId, tx)
    if (!found) return refuse({ code: "not_allowed" })
    const notice = (await openNoticesOf(eventId, found.members, now, tx)).find(({ id }) => id === noticeId)
    const people = notice?.silent.filter(({ id }) => participationId === "all" || id === participationId) ?? []
    if (!notice || people.length === 0) return refuse({ code: "changed_meanwhile" })
    if (contradictsAttending(fields, null)) return refuse({ code: "attends_with_reason", input: "answer" })
    if (people.length > 1 && fields.answer === "SUBSTITUTE") return refuse({ code: "substitute_for_one" })
    for (const { id } of people) {
      const receipt = await sayForMember(tx, actor, eventId, id, { about: aboutOfNotice(notice), fields }, now)
      if (!receipt.ok) return receipt
    }
    return accept(people.length)
  })
