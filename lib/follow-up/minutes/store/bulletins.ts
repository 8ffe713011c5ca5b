import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { inEventAs } from "@/lib/core/events/store/lock"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { withdrawAbout } from "@/lib/core/notices/store/withdraw"
import { type Actor, actorId, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { mayWriteMinutes } from "../policy"
import { type BulletinPageData, bulletinPageData, type StoredBulletin } from "../queries/bulletins"
import { bulletinTitle, paragraphsOf } from "../rules/bulletin"
import type { answerBulletinInput, recorderInput, writeBulletinInput } from "../schema/bulletin"
import { writeSpeeches } from "./speeches"

type AtDesk = BulletinPageData & {
  readonly tx: Tx
  /** Tells these people in the words `bulletins.told.<what>`. */
  readonly tell: (what: "appointed" | "sent" | "returned", to: string[], values: Told) => Promise<unknown>
}
type Told = { groupId: string; delegation: string; day?: string; note?: string }

/** A delegation's bulletin of a day, or without a day who writes them. */
const aboutOf = ({ groupId, day }: Pick<Told, "groupId" | "day">): string => `${day || "recorder"} ${groupId}`

/** Runs `work` for a user who writes minutes, or for the holder of a link of the event, whose part `work` has to check. */
const atDesk = <T>(actor: Actor, eventId: string, now: Date, work: (pageData: AtDesk) => Promise<Outcome<T>>) =>
  inEventAs(
    actor.kind === "delegate" && actor.eventId === eventId ? THE_PROGRAM : actor,
    eventId,
    mayWriteMinutes,
    async (tx, event) => {
      const tell: AtDesk["tell"] = (what, to, { groupId, delegation, day = "", note = "" }) =>
        tellPeople(
          tx,
          event,
          {
            key: `bulletin:${newId()}`,
            to,
            words: (locale) => {
              const t = wordsFor(locale, "minutes")
              return {
                title: t(`bulletins.told.${what}`, { delegation, day }),
                body: note || t("bulletins.told.where"),
                lines: [],
                whole: { about: aboutOf({ groupId, day }) },
              }
            },
          },
          now,
        )
      return work({ ...(await bulletinPageData(event, tx)), tx, tell })
    },
  )

const audited = (action: string, bulletin: Pick<StoredBulletin, "id" | "eventId" | "delegation" | "day">) => ({
  eventId: bulletin.eventId,
  action: `bulletin.${action}`,
  subject: { kind: "bulletin", id: bulletin.id, title: bulletinTitle(bulletin) },
})

/** Names the recorder of a delegation, and sends them their link. Refusals: not_allowed, no_such_delegation, no_such_person. */
export const appointRecorder = (
  actor: Actor,
  { eventId, groupId, participationId }: z.output<typeof recorderInput>,
  now: Date,
) =>
  atDesk(actor, eventId, now, async ({ tx, delegations, living, tell }) => {
    if (actor.kind === "delegate") return refuse({ code: "not_allowed" })
    const delegation = delegations.find(({ id }) => id === groupId)
    const person = living.find(({ id }) => id === participationId)
    if (!delegation) return refuse({ code: "no_such_delegation" })
    if (participationId && !person) return refuse({ code: "no_such_person" })
    if (delegation.recorder?.id === person?.id) return accept(null)
    await tx.bulletinRecorder.deleteMany({ where: { groupId } })
    if (person) await tx.bulletinRecorder.create({ data: { groupId, participationId } })
    await withdrawAbout(tx, [{ about: aboutOf({ groupId }) }])
    if (person) await tell("appointed", [person.id], { groupId, delegation: delegation.name })
    await writeAudit(tx, actor, {
      eventId,
      action: "bulletin.recorder",
      subject: { kind: "bulletin", id: groupId, title: delegation.name },
      before: { name: delegation.recorder?.name ?? "" },
      after: { name: person?.name ?? "" },
    })
    return accept(null)
  })

/**
 * Saves a delegation's bulletin of a day, by its recorder or by the office. A changed text has to be confirmed again, and keeps its
 * number. Only the office withdraws one that has a number. Refusals: no_such_delegation, bulletin_day_outside, bulletin_changed,
 * bulletin_empty.
 */
export const writeBulletin = (actor: Actor, input: z.output<typeof writeBulletinInput>, now: Date) =>
  atDesk(actor, input.eventId, now, async ({ tx, delegations, days, bulletins, speakersOf, tell }) => {
    const { eventId, groupId, day, text, state } = input
    const delegation = delegations.find(({ id }) => id === groupId)
    if (!delegation || (actor.kind === "delegate" && delegation.recorder?.id !== actor.participationId))
      return refuse({ code: "no_such_delegation" })
    if (!days.includes(day)) return refuse({ code: "bulletin_day_outside" })
    const known = bulletins.find((bulletin) => bulletin.groupId === groupId && bulletin.day === day)
    if (known?.text === text && (known.state === state || known.state === "confirmed")) return accept(null)
    if ((known?.revision ?? 0) !== input.revision) return refuse({ code: "bulletin_changed" })
    if (text === "") {
      if (!known || (known.number !== null && actor.kind === "delegate")) return refuse({ code: "bulletin_empty" })
      await tx.bulletin.delete({ where: { id: known.id } })
      await withdrawAbout(tx, [{ about: aboutOf({ groupId, day }) }])
      await writeAudit(tx, actor, audited("delete", known))
      return accept(null)
    }
    const data = {
      text,
      state,
      delegation: delegation.name,
      revision: input.revision + 1,
      writtenBy: actor.name,
      writerId: actorId(actor),
      writtenAt: now,
      confirmedBy: "",
      confirmedAt: null,
      enteredBy: "",
      ...(state === "sent" && { note: "" }),
    }
    const row = known
      ? await tx.bulletin.update({ where: { id: known.id }, data })
      : await tx.bulletin.create({ data: { ...data, eventId, groupId, day } })
    await writeSpeeches(tx, { bulletinId: row.id }, paragraphsOf(text), speakersOf(groupId))
    const heads = delegation.confirmers.map(({ id }) => id)
    if (state !== known?.state) await withdrawAbout(tx, [{ about: aboutOf({ groupId, day }) }])
    if (state === "sent" && known?.state !== "sent") await tell("sent", heads, { ...row, groupId })
    await writeAudit(tx, actor, audited(known ? "update" : "create", row))
    return accept(null)
  })

/**
 * The head of the delegation confirms the text that they have read, which gives it the event's next number, or returns it with a
 * note, also after confirming it. The office enters what was signed on paper. Refusals: no_such_bulletin, bulletin_changed,
 * bulletin_own, bulletin_note_needed, bulletin_signer_needed.
 */
export const answerBulletin = (actor: Actor, input: z.output<typeof answerBulletinInput>, now: Date) =>
  atDesk(actor, input.eventId, now, async ({ tx, delegations, bulletins, tell }) => {
    const { answer, note } = input
    const bulletin = bulletins.find(({ id }) => id === input.bulletinId)
    const delegation = delegations.find(({ id }) => id === bulletin?.groupId)
    const byLink = actor.kind === "delegate"
    if (!bulletin || (byLink && !delegation?.confirmers.some(({ id }) => id === actor.participationId)))
      return refuse({ code: "no_such_bulletin" })
    if (bulletin.revision !== input.revision || bulletin.state === "draft") return refuse({ code: "bulletin_changed" })
    if (bulletin.state === answer) return accept(null)
    if (byLink && bulletin.writerId === actorId(actor)) return refuse({ code: "bulletin_own" })
    if (answer === "returned" && !note) return refuse({ code: "bulletin_note_needed", input: "note" })
    const signer = byLink ? actor.name : input.signedBy
    if (answer === "confirmed" && !signer) return refuse({ code: "bulletin_signer_needed", input: "signedBy" })
    const number = bulletin.number ?? Math.max(0, ...bulletins.map((other) => other.number ?? 0)) + 1
    const data =
      answer === "confirmed"
        ? { number, confirmedBy: signer, confirmedAt: now, enteredBy: byLink ? "" : actor.name, note: "" }
        : { confirmedBy: "", confirmedAt: null, enteredBy: "", note }
    await tx.bulletin.update({ where: { id: bulletin.id }, data: { ...data, state: answer } })
    const answered = { ...bulletin, groupId: bulletin.groupId ?? "", note }
    await withdrawAbout(tx, [{ about: aboutOf(answered) }])
    if (answer === "returned" && delegation?.recorder) await tell(answer, [delegation.recorder.id], answered)
    await writeAudit(tx, actor, audited(answer === "confirmed" ? "confirm" : "return", bulletin))
    return accept(null)
  })
