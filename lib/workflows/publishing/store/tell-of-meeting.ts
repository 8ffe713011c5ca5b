import type { EventHead } from "@/lib/core/events/schema"
import { createNotice, type NoticeCopy } from "@/lib/core/notices/store/create"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { frozenPlan } from "@/lib/session/itineraries/queries/versions"
import { changeWords, seatWords } from "@/lib/session/itineraries/rules/change-words"
import type { PersonalVersion } from "@/lib/session/itineraries/rules/sequence"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { noticeSenderOf } from "../queries/notice-sender"
import {
  isCalledOff,
  meetingNoticeWords,
  NOTICE_OCCASIONS,
  type NoticeOccasion,
  occasionsOf,
  placeIn,
} from "../rules/meeting-notice"

type Publishing = { versionId: string; now: Date; answerBy: Date | null; urgent: boolean; before: PlanSnapshot | null }

/**
 * Tells people of a small meeting whose version is being published: one notice for each occasion, which speaks of the meeting and
 * not of a version. `parts`: the schedules that were written anew.
 */
export async function tellOfMeeting(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  { before, ...about }: Publishing,
  parts: readonly [string, PersonalVersion][],
): Promise<{ affected: number; mails: number }> {
  const plan = await frozenPlan(tx, event.id, about.versionId)
  if (!plan) throw new Error(`Version ${about.versionId} is published without a plan.`)
  const [meeting] = plan.meetings
  const changesOf = new Map(parts.map(([id, { changes }]) => [id, changes]))
  const occasions = occasionsOf(before, plan, changesOf)
  const sender = await noticeSenderOf(tx, event)
  const copyOf = (participationId: string, occasion: NoticeOccasion): NoticeCopy => {
    const changes = changesOf.get(participationId) ?? []
    const seat = plan.seating[0]?.seats.find((taken) => taken.participationId === participationId)
    const lines = (locale: Locale): string[] => {
      const t = wordsFor(locale, "changes")
      const own = changes.filter(
        ({ code }) => occasion === "changed" || occasion === "informed" || code === "late_change",
      )
      const seatLine =
        occasion === "invited" && seat
          ? [wordsFor(locale, "notices")("meeting.seat", { seat: seatWords(seat, t) })]
          : []
      return [...seatLine, ...own.map((change) => changeWords(change, t, event.zone, locale))]
    }
    const short: NoticeCopy["short"] = () =>
      occasion === "invited" && meeting?.startsAt
        ? { kind: "plan", at: new Date(meeting.startsAt), where: placeIn(plan, meeting) }
        : { kind: "change" }
    return { participationId, changes: [...changes], lines, short }
  }
  let mails = 0
  for (const occasion of NOTICE_OCCASIONS) {
    const copies = [...occasions].filter(([, own]) => own === occasion).map(([id]) => copyOf(id, occasion))
    if (copies.length === 0) continue
    const wantsAnswer = occasion === "invited" || occasion === "changed"
    const known = isCalledOff(occasion) ? (before ?? plan) : plan
    const words = (locale: Locale) =>
      meetingNoticeWords(occasion, known, sender, { locale, t: wordsFor(locale, "notices") })
    const draft = {
      ...about,
      event,
      kind: "PUBLISHED",
      meetingId: null,
      asksAbout: "EVENT",
      words,
      wantsAnswer,
    } as const
    mails += (await createNotice(tx, actor, draft, copies)).mails
  }
  return { affected: occasions.size, mails }
}
