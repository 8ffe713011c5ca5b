import type { AnswerLine, Change, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { fromMinutes } from "@/lib/kernel/interval"
import { textIn } from "@/lib/kernel/worded"
import { dayAndTime, midnightOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { requestsOf } from "../queries/requests"
import { carRuleOf } from "../queries/rule"
import { whoOf } from "../rules/rides"
import type { CarRequest } from "../schema/request"
import { tellAboutCars } from "./tell"

const say = wordsOf("cars")

type Untied = { readonly request: CarRequest; readonly line: AnswerLine }

/** A ride that somebody has asked for themselves may be for a meeting that moves, although nothing ties it to that. */
export async function leftBehind({ before, moved, event, now }: Change, tx: Tx): Promise<Untied[]> {
  const spans = before.meetings.flatMap(({ id, from, to, cancelled }) =>
    from !== null &&
    to !== null &&
    !cancelled &&
    moved.some((other) => other.id === id && (other.cancelled || other.from !== from || other.to !== to))
      ? { at: { gte: midnightOf(fromMinutes(from), event.zone), lte: fromMinutes(to) } }
      : [],
  )
  if (spans.length === 0) return []
  const own = await requestsOf(tx, {
    state: { in: ["WAITING", "APPROVED"] },
    originKind: "link",
    meetingId: null,
    at: { gt: now },
    OR: spans,
  })
  return own
    .filter(({ riderIds }) => before.participants.some(({ personId }) => riderIds.includes(personId)))
    .map((request) => {
      const words = say((t, locale) =>
        t("change.untied", { who: whoOf(request), when: dayAndTime(fromMinutes(request.at), event.zone, locale) }),
      )
      return { request, line: { key: request.id, tone: "warning", words } }
    })
}

/** Warns the riders and the dispatcher. */
export async function tellOfUntied({ tx, now }: Writing, untied: readonly Untied[]): Promise<void> {
  if (untied.length === 0) return
  const dispatcher = await tx.user.findUnique({ where: { id: (await carRuleOf(tx)).dispatcherId ?? "" } })
  for (const { request, line } of untied) {
    const personIds = [...request.riderIds, ...(dispatcher?.personId ? [dispatcher.personId] : [])]
    const whole = { about: request.id, until: request.at }
    await tellAboutCars(tx, { personIds, lines: (locale) => [textIn(line.words, locale)], whole }, now)
  }
}
