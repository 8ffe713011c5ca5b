import { writeAudit } from "@/lib/core/audit/store"
import type { AnswerLine, Change, Responder, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayAndTime } from "@/lib/kernel/zoned"
import { writtenMeeting } from "../queries/plan"
import { findGroupChoices } from "../rules/group-choices"
import { isOpenSession } from "../rules/open-session"
import { resolveScope } from "../rules/resolve"
import { listedAs } from "../rules/roster-index"
import { isSignedUp } from "../rules/sign-ups"
import { summaryChanges } from "../rules/summary"
import type { MeetingPlan } from "../schema"
import { kindRules } from "../schema/kinds"
import { openMeetings } from "./open"

const say = wordsOf("meetings")

const attendee = (participationId: string) => ({ role: "ATTEND", kind: "PERSON", ref: "", participationId }) as const

const namesAttendees = ({ scopes }: MeetingPlan): boolean =>
  scopes.some(({ role, kind }) => role === "ATTEND" && (kind === "PERSON" || kind === "OPTION"))

async function addAttendees(
  { tx, actor, event, now }: Writing,
  groups: readonly MeetingPlan[],
  ids: readonly string[],
): Promise<Outcome<null>> {
  const opened = await openMeetings(tx, actor, event.id)
  if (!opened.ok) return opened
  const optionIds = groups.flatMap(({ scopes }) => scopes.find(({ optionId }) => optionId)?.optionId ?? [])
  const options = optionIds.length > 0 ? await tx.questionOption.findMany({ where: { id: { in: optionIds } } }) : []
  // A session that people sign up for takes the newcomer's answer, so that it counts against the limit.
  if (options.length > 0)
    await tx.questionAnswer.createMany({
      data: options.flatMap(({ id: optionId, questionId }) =>
        ids.map((participationId) => ({ participationId, questionId, optionId, chosenAt: now })),
      ),
      skipDuplicates: true,
    })
  if (options.length > 0) opened.value.wrotePeople()
  for (const before of groups.filter(({ scopes }) => scopes.every(({ optionId }) => !optionId))) {
    const create = ids.map((id, index) => ({ ...attendee(id), position: before.scopes.length + index }))
    const row = await tx.meeting.update({
      where: { id: before.id },
      data: { revision: { increment: 1 }, scopes: { create } },
    })
    const after = await writtenMeeting(tx, row)
    opened.value.wrote([after])
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "meeting.update",
      subject: { kind: "meeting", id: before.id, title: before.title },
      ...summaryChanges(await opened.value.summary(before), await opened.value.summary(after)),
    })
  }
  return accept(null)
}

/** The meetings to come that the newcomer does not get anyway. Staff are offered none. */
function meetingsToOffer({ event, now, subject, after }: Change): { offered: MeetingPlan[]; hasMeeting: boolean } {
  const coming = after.meetings.filter(
    ({ cancelled, closed, to }) => !cancelled && !closed && (to ?? Infinity) > toMinutes(now),
  )
  const isStaff = listedAs(after.participants, subject.id)?.category === "STAFF"
  const missed = coming.filter(
    (meeting) =>
      !isOpenSession(meeting, eventTraits(event)) && !resolveScope(meeting.scopes, after.participants).has(subject.id),
  )
  const hasMeeting = missed.length < coming.length
  const offered = isStaff ? [] : missed.filter(({ from }) => from !== null || !hasMeeting)
  return { offered, hasMeeting }
}

/** Whether most of the newcomer's category attend one of these meetings. The first of a category is compared with everybody. */
function mostPeersAttend(meetings: readonly MeetingPlan[], { subject, before, after }: Change): boolean {
  const category = listedAs(after.participants, subject.id)?.category
  const alike = before.participants.filter((person) => person.category === category)
  const peers = alike.length > 0 ? alike : before.participants
  const attending = new Set(meetings.flatMap(({ scopes }) => [...resolveScope(scopes, after.participants)]))
  return peers.filter(({ id }) => attending.has(id)).length * 2 > peers.length
}

/** A session that most have signed up for is ticked at first. Somebody without any meeting also gets the plenaries, or an event's only meeting. */
function askToAttend(meeting: MeetingPlan, change: Change, hasMeeting: boolean): AnswerLine {
  const { id, kind, title, from, scopes } = meeting
  const { event, subject, after, chosen } = change
  const key = `attends ${id}`
  const { plenary, order } = kindRules(kind)
  const isUsual =
    (scopes.some(isSignedUp) && mostPeersAttend([meeting], change)) ||
    (!hasMeeting && ((plenary && order !== "opens") || after.meetings.length === 1))
  const words = say((t, locale) => {
    const time = from === null ? t("groupChoice.untimed") : dayAndTime(fromMinutes(from), event.zone, locale)
    return t("groupChoice.joins", { name: subject.name, title, time })
  })
  return { key, words, ticked: chosen(key) === undefined ? isUsual : chosen(key) !== "" }
}

/**
 * Offers a newcomer the groups of each slot in which they have none, and the other meetings that they miss. Undo removes the person,
 * and so their places in meetings.
 */
export const joinGroups: Responder = {
  title: () => say((t) => t("groupChoice.title")),
  page: "schedule",
  beforeSeats: true,
  answer: async (change) => {
    const { what, event, now, subject, before, after, chosen } = change
    if (what !== "joins") return { lines: [] }
    const oldIds = new Set(before.participants.map(({ id }) => id))
    const ids = after.participants.map(({ id }) => id).filter((id) => !oldIds.has(id))
    const { offered, hasMeeting } = meetingsToOffer(change)
    // At a congress, the delegation in the person's form decides.
    const needsGroup = (groups: readonly MeetingPlan[]): boolean =>
      !eventTraits(event).hasPresidium || groups.every(namesAttendees)
    const slots = findGroupChoices(after.meetings)
    const choices = slots
      .filter(({ to }) => to > toMinutes(now))
      .filter(({ groups }) => groups.some((group) => offered.includes(group)) || needsGroup(groups))
      .filter(({ groups }) => !groups.some(({ scopes }) => resolveScope(scopes, after.participants).has(subject.id)))
      .map((choice) => {
        const key = `group ${choice.id}`
        return { ...choice, key, group: choice.groups.find(({ id }) => id === chosen(key)) }
      })
    const groupLines = choices.map(
      ({ key, title, from, groups, group }): AnswerLine => ({
        key,
        words: say((t, locale) =>
          t(group ? "groupChoice.joins" : "groupChoice.missing", {
            name: subject.name,
            title: group?.title ?? title,
            time: dayAndTime(fromMinutes(from), event.zone, locale),
          }),
        ),
        ...(!group && (needsGroup(groups) || mostPeersAttend(groups, change)) && { tone: "warning" as const }),
        choice: {
          label: say((t) => t("groupChoice.label", { title })),
          value: group?.id ?? "",
          options: [
            { value: "", label: say((t) => t("groupChoice.none")) },
            ...groups.map((option) => ({
              value: option.id,
              label: say(() => (option.title === title ? option.scopeText : option.title)),
            })),
          ],
        },
      }),
    )
    const singles = offered
      .filter((meeting) => !slots.some(({ groups }) => groups.includes(meeting)))
      .map((meeting) => ({ meeting, line: askToAttend(meeting, change, hasMeeting) }))
    const lines = [...singles.map(({ line }) => line), ...groupLines]
    const joined = [
      ...singles.filter(({ line }) => line.ticked).map(({ meeting }) => meeting),
      ...choices.flatMap(({ group }) => group ?? []),
    ]
    if (joined.length === 0) return { lines }
    return {
      lines,
      recast: joined.map((group) => ({ ...group, scopes: [...group.scopes, ...ids.map(attendee)] })),
      apply: (applying) => addAttendees(applying, joined, ids),
    }
  },
}
