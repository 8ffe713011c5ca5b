import type { AnswerLine, OnChange, Responder } from "@/lib/core/contracts/change"
import { passingRoles } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { accept } from "@/lib/kernel/outcome"
import { periodLabel } from "@/lib/kernel/zoned"
import { holderIdsOf, loadDraftMeetings, loadRota, loadRotaFacts, loadShifts } from "../queries/rota"
import { findConflict, hasHolder, isLive, listConflicts, minutesWorked, openPlaces } from "../rules/conflicts"
import { isLeftBehind } from "../rules/follow"
import type { RotaShift } from "../schema"
import { replaceHolderIn } from "./holders"

const say = wordsOf("shifts")
const title = () => say((t) => t("title"))

/** The place of somebody who is away stays open, unless the organiser names a helper who is free. */
const places = passingRoles({
  title,
  page: "shifts",
  holders: async ({ event }, tx) => holderIdsOf((await loadShifts(event.id, tx)).shifts),
  toldBy: () => "shifts",
  async held({ person, covers, substitute, together = [] }, { event, after, now, standInId }, tx) {
    if ((await tx.shiftHolder.count({ where: { participationId: person.id } })) === 0) return []
    const facts = await loadRotaFacts(event, tx, now)
    const helpers = (await participantsOf(event.id, tx, facts.helperIds))
      .filter(({ id }) => !together.includes(id))
      .sort((a, b) => minutesWorked(facts, a.id) - minutesWorked(facts, b.id))
    const named = [...(substitute ? [substitute] : []), ...after.participants.filter(({ id }) => id === standInId)]
    const isMissed = ({ from, to }: RotaShift): boolean =>
      [Math.max(from, toMinutes(now)), to - 1].some((minute) => covers(fromMinutes(minute)))
    return facts.shifts
      .filter((shift) => hasHolder(shift, person.id) && shift.to > toMinutes(now) && isMissed(shift))
      .map((shift) => ({
        key: shift.id,
        at: fromMinutes(shift.from),
        name: say((t, locale) =>
          t("named", {
            post: shift.post,
            hours: periodLabel(fromMinutes(shift.from), fromMinutes(shift.to), event.zone, locale),
          }),
        ),
        successors: [...new Map([...named, ...helpers].map((helper) => [helper.id, helper])).values()].filter(
          ({ id }) =>
            !hasHolder(shift, id) &&
            !findConflict(facts, id, shift) &&
            isHere(after.presence, id, fromMinutes(shift.from)),
        ),
        empty: "usual",
      }))
  },
  async pass(writing, { key: shiftId, from, to }) {
    const shift = (await loadShifts(writing.event.id, writing.tx)).shifts.find(({ id }) => id === shiftId)
    if (!shift || shift.to <= toMinutes(writing.now) || (to && hasHolder(shift, to.id))) return accept(false)
    if (from ? !hasHolder(shift, from.id) : openPlaces(shift) === 0) return accept(false)
    const passed = await replaceHolderIn(writing, { shiftId, fromId: from?.id ?? null, toId: to?.id ?? null })
    return passed.ok ? accept(true) : passed
  },
})

/** Shifts follow their meetings when these are published. This says so beforehand, and names those that stay behind or get a conflict. */
const hours: Responder = {
  title,
  page: "shifts",
  async answer({ event, moved, before, now }, tx) {
    const { shifts: stored, nameOf } = await loadRota(event, tx)
    if (stored.length === 0) return { lines: [] }
    const facts = await loadRotaFacts(event, tx, now)
    const isMoved = (id: string | null | undefined): boolean => moved.some((meeting) => meeting.id === id)
    const live = stored.filter((shift) => isLive(shift, toMinutes(now)))
    const named = ({ post, from, to }: RotaShift, locale: Locale): { post: string; hours: string } => ({
      post,
      hours: periodLabel(fromMinutes(from), fromMinutes(to), event.zone, locale),
    })
    const following = live.filter(({ meeting }) => isMoved(meeting?.id))
    const names = holderIdsOf(following).map(nameOf)
    const follow = say((t, locale) =>
      t("onChange.follow", { count: following.length, people: names.length, names: listed(names, locale) }),
    )
    const was = await loadDraftMeetings(tx, before.meetings)
    const is = await loadDraftMeetings(tx, moved)
    const staying = moved.flatMap(({ id, title }) =>
      live
        .filter((shift) => isLeftBehind(shift, was.get(id), is.get(id)))
        .map((shift) => ({
          key: `stays ${id} ${shift.id}`,
          words: say((t, locale) => t("onChange.stays", { ...named(shift, locale), title })),
        })),
    )
    const conflicts = listConflicts(facts, toMinutes(now))
      .filter(({ shift, cause }) => isMoved(shift.meeting?.id) || isMoved(cause.id))
      .map(({ shift, holderId, cause }) => ({
        key: `conflict ${shift.id} ${holderId}`,
        words: say((t, locale) => {
          const why = t(`why.${cause.kind}`, { title: cause.title || "none" })
          return t("onChange.conflict", { ...named(shift, locale), name: nameOf(holderId), why })
        }),
      }))
    const warnings = [...staying, ...conflicts].map((line): AnswerLine => ({ ...line, tone: "warning" }))
    return { lines: [...(following.length > 0 ? [{ key: "hours", words: follow }] : []), ...warnings] }
  },
}

export const onChange = { places, hours } satisfies OnChange
