import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { loadBranding, loadOwnBrandings } from "@/lib/core/branding/queries"
import { eventFor } from "@/lib/core/events/queries/access"
import { loadEventVenue } from "@/lib/core/events/queries/venue"
import { datesText } from "@/lib/core/events/rules/days"
import { maySendNotices } from "@/lib/core/notices/policy"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Actor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { inTransaction } from "@/lib/platform/db"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import { loadInvitedParties, loadInvitees } from "../queries/form"
import { loadQuestions, loadReplyForm } from "../queries/questions"
import { takesAnswers } from "../rules/form"
import { dayText } from "../rules/words"
import type { inviteInput, ReplyForm, replyFormInput } from "../schema"
import { fillEvent } from "./event-limit"
import { type OpenRefusal, openGuestList } from "./open"

type Saved = Outcome<null, OpenRefusal | { readonly code: "no_such_question" }>

/** Opens or closes the reply form, and sets its deadline, its limit and its rule for guests. */
export const saveReplyForm = (
  actor: Actor,
  { eventId, ...input }: z.output<typeof replyFormInput>,
  now: Date,
): Promise<Saved> =>
  inTransaction(async (tx): Promise<Saved> => {
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    const questions = (await loadQuestions(tx, eventId)).filter(({ kind }) => kind === "YES_NO")
    const labelOf = (id: string | null): string => questions.find((question) => question.id === id)?.label ?? ""
    if (input.guestsAtId !== "" && labelOf(input.guestsAtId) === "") return refuse({ code: "no_such_question" })
    const before = await loadReplyForm(tx, eventId)
    const data = { ...input, places: input.places ?? null, guestsAtId: input.guestsAtId || null }
    const summary = ({ isOpen, lastDay, places, mostGuests, guestsAtId }: ReplyForm) => ({
      takesAnswers: isOpen,
      answersUntil: lastDay,
      mostPeople: places,
      mostGuests,
      guestsAt: labelOf(guestsAtId),
    })
    await tx.replyForm.upsert({ where: { eventId }, create: { ...data, eventId }, update: data })
    await writeAudit(tx, actor, {
      eventId,
      action: "people.form",
      subject: { kind: "event", id: eventId, title: opened.value.event.shortTitle },
      before: summary(before),
      after: summary(data),
    })
    await fillEvent(opened.value)
    return accept(null)
  })

type Invited = Outcome<
  { sent: number; toCall: number },
  OpenRefusal | { readonly code: "reply_form_closed" | "nobody_to_invite" }
>

/** Sends people the link to the open form. That needs no published version. The same text goes to nobody twice on one day. */
export const invitePeople = (
  actor: Actor,
  { eventId, body, toAll }: z.output<typeof inviteInput>,
  now: Date,
): Promise<Invited> =>
  inTransaction(async (tx): Promise<Invited> => {
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    const access = await eventFor(actor, eventId, tx)
    if (!access || !maySendNotices(actor, access.membership)) return refuse({ code: "not_allowed" })
    const { event } = access
    const form = await loadReplyForm(tx, eventId)
    if (!takesAnswers(form, event, now)) return refuse({ code: "reply_form_closed" })
    const to = await loadInvitees(tx, eventId, toAll)
    if (to.length === 0) return refuse({ code: "nobody_to_invite" })
    const { welcome, address } = await loadBranding(event, tx)
    const { own } = await loadOwnBrandings(event, tx)
    const venue = await loadEventVenue(eventId, tx)
    const opening = body || event.settings.notices.invitationOpening
    const shared = perLanguage((locale: Locale) => {
      const t = wordsFor(locale, "guestList")
      const days = {
        from: dayText(event.startsOn, locale),
        to: dayText(event.endsOn, locale),
        single: String(event.startsOn === event.endsOn),
      }
      const ask = form.lastDay ? t("invitation.askBy", { day: dayText(form.lastDay, locale) }) : t("invitation.ask")
      const lines = [t("invitation.when", { title: event.title, ...days }), ask]
      return {
        title: t("invitation.title", { title: event.shortTitle }),
        body: opening,
        lines,
        mail: () => ({
          subject: event.settings.notices.invitationSubject || t("invitation.title", { title: event.shortTitle }),
          title: event.title,
          body: [...new Set([opening, welcome])].filter(Boolean).join("\n\n"),
          summary: [
            datesText(event, locale),
            venue?.name ?? "",
            own.address || (venue ? venue.address : address),
          ].filter(Boolean),
          lines: form.lastDay ? [ask] : [],
          asksForReply: true,
        }),
        short: { kind: "notice" as const, gist: lines.join(" ") },
      }
    })
    const parties = await loadInvitedParties(tx, eventId, form.mostGuests)
    const words = (locale: Locale, id: string): ToldWords => {
      const t = wordsFor(locale, "guestList")
      const { names = [], open = 0 } = parties.get(id) ?? {}
      const ofParty = [
        ...(names.length > 0 ? [t("invitation.alsoFor", { names: listed(names, locale) })] : []),
        ...(open > 0 ? [t("invitation.mayName", { count: open })] : []),
      ]
      const common = shared(locale)
      const mail = common.mail()
      return {
        ...common,
        lines: [...common.lines, ...ofParty],
        mail: () => ({ ...mail, lines: [...ofParty, ...mail.lines] }),
      }
    }
    const key = `invite:${eventId}:${dayOf(now, event.zone)}:${fingerprint(body)}`
    const { mails, toCall } = await tellPeople(tx, event, { key, to, words }, now)
    await tx.personalLink.updateMany({ where: { participationId: { in: to } }, data: { invitedAt: now } })
    const subject = { kind: "event", id: eventId, title: event.shortTitle }
    await writeAudit(tx, actor, { eventId, action: "people.invite", subject, after: { people: to.length, mails } })
    return accept({ sent: mails, toCall: toCall.length })
  })
