import type { Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { atDesk, deskSupervisors, suggestionSettingsOf } from "@/lib/deputies/suggestions/queries/desk"
import { AT_WORK, STILL_OPEN } from "@/lib/follow-up/follow-up/schema/item"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { isClosableBy } from "../rules/closing"
import { samePromiseKey, sameRequestKey } from "../rules/merged"
import { isDisputed, isOverdue, isOverduePromise, isReplaced, isReplying, promisesOf, stateOf } from "../rules/state"
import { itemText } from "../rules/words"
import { type Handling, handlingPath } from "../schema/handling"
import { urgeOverdue } from "../store/chase"
import { REPLYING } from "./access"
import { leftToUrge, unitsWithoutLiaison } from "./chasing"
import { leftToCoSigners, leftWithoutLeader, OF_DEAD_SIGNER } from "./gone"
import { handlingsWhere } from "./handlings"

const ofItem = {
  select: {
    unitId: true,
    suggestion: { select: { id: true, mergedIntoId: true, intake: { select: { year: true } } } },
  },
} as const

/** For each year, how many replies, and reports of a kept promise, have waited for their rating longer than the office's period. */
async function unratedByYear(today: string): Promise<Map<number, number>> {
  const notClosed = { OR: [{ followUpId: null }, { followUp: { state: { not: "closed" } } }] }
  const kept = { isKept: true, result: "" }
  const replies = await db().suggestionReply.findMany({
    where: {
      answeredOn: { lt: today },
      assignment: { ...REPLYING, suggestion: { NOT: OF_DEAD_SIGNER } },
      OR: [
        { result: "", text: { not: "" }, assignment: notClosed },
        { promise: { ...notClosed, reports: { some: kept } } },
      ],
    },
    select: {
      result: true,
      answeredOn: true,
      assignment: ofItem,
      promise: { select: { reports: { where: kept, select: { reportedOn: true } } } },
    },
  })
  const rows = replies.map(({ result, answeredOn, promise, assignment }) => ({
    assignment,
    since: (result && promise?.reports[0]?.reportedOn) || answeredOn,
  }))
  const years = new Map<number, number>()
  if (rows.length === 0) return years
  const { periods } = await suggestionSettingsOf()
  const { ownDays } = await officeSettingsOf()
  const days = [...new Set(rows.map(({ since }) => since))]
  const past = new Set(days.filter((day) => countPeriod(day, periods.rate, ownDays).due < today))
  for (const { assignment } of rows.filter(({ since }) => past.has(since))) {
    const { year } = assignment.suggestion.intake
    years.set(year, (years.get(year) ?? 0) + 1)
  }
  return years
}

/** How many open promises still belong to a year that is over, and in the fourth quarter how many have no report from it. */
async function openPromises(today: string): Promise<{ uncarried: number; unreported: number }> {
  const year = Number(today.slice(0, 4))
  const answered = { round: true, answeredOn: true } as const
  const replies = { select: answered, orderBy: { round: "asc" } } as const
  const unkept = await db().replyPromise.findMany({
    where: { reply: { assignment: REPLYING }, reports: { none: { isKept: true, result: { not: "dissatisfied" } } } },
    select: {
      text: true,
      carriedTo: true,
      reports: { select: { reportedOn: true, isKept: true, result: true, ratedOn: true } },
      reply: { select: { ...answered, assignment: { select: { ...ofItem.select, replies } } } },
    },
  })
  const rows = unkept.filter(({ reply, reports }) => !isReplaced(reply, reports, reply.assignment.replies))
  const quarter = `${year}-10-01`
  const silent = rows.filter(
    ({ reply, reports }) => reply.answeredOn < quarter && reports.every(({ reportedOn }) => reportedOn < quarter),
  )
  const countOf = (some: typeof rows): number =>
    groupedBy(
      some,
      ({
        text,
        reply: {
          assignment: { suggestion, unitId },
        },
      }) => samePromiseKey(suggestion.mergedIntoId ?? suggestion.id, unitId, text),
    ).size
  return {
    uncarried: countOf(
      rows.filter(({ carriedTo, reply }) => (carriedTo ?? reply.assignment.suggestion.intake.year) < year),
    ),
    unreported: today < quarter ? 0 : countOf(silent),
  }
}

const atWork = { state: { in: [...AT_WORK] } }
/** The parts that are at work, and have a reply or a report that was rated 不满意. */
const REJECTED = {
  OR: [
    { followUp: atWork, replies: { some: { OR: [{ attitude: "dissatisfied" }, { result: "dissatisfied" }] } } },
    { replies: { some: { promise: { followUp: atWork, reports: { some: { result: "dissatisfied" } } } } } },
  ],
}

type Chore = "overdue" | "again" | "promisesOverdue" | "promisesAgain" | "toClose" | "unsupervised"
const OF_PROMISES: readonly Chore[] = ["promisesOverdue", "promisesAgain"]
const OF_DESK: readonly Chore[] = ["toClose", "unsupervised"]

/** The parts that are late, that a deputy is dissatisfied with, that this user can close, or whose supervisor does not work at the desk. */
async function chores(userId: string, today: string): Promise<(readonly [Chore, Handling[]])[]> {
  const supervisors = (await deskSupervisors()).map(({ id }) => id)
  const followUp = {
    OR: [
      { ...atWork, due: { lt: today } },
      { state: "done", supervisorId: userId },
      { state: { in: [...STILL_OPEN] }, supervisorId: { notIn: supervisors } },
    ],
  }
  const parts = await handlingsWhere(db(), {
    endedOn: "",
    OR: [{ followUp }, { replies: { some: { promise: { followUp } } } }, REJECTED],
  })
  const isUnsupervised = (part: Handling): boolean =>
    isReplying(part) &&
    part.followed.some(
      ({ state, supervisorId }) => STILL_OPEN.some((open) => open === state) && !supervisors.includes(supervisorId),
    )
  return [
    ["overdue", parts.filter((part) => isOverdue(part, today))],
    ["again", parts.filter((part) => stateOf(part) === "again")],
    ["promisesAgain", parts.filter((part) => promisesOf(part).some(isDisputed))],
    ["promisesOverdue", parts.filter((part) => promisesOf(part).some((promise) => isOverduePromise(promise, today)))],
    ["toClose", parts.filter((part) => isClosableBy(part, userId))],
    ["unsupervised", parts.filter(isUnsupervised)],
  ]
}

type ChoreLine = Pick<WaitingItem, "code" | "id" | "sentence" | "href" | "detail"> &
  Partial<Pick<WaitingItem, "button" | "press">>

/**
 * The line of a chore in one year. It leads to the list of its parts, or to the first where there is only one or no such list. Where it is
 * the units' turn, it names those that nobody has told.
 */
async function choreLine(
  chore: Chore,
  parts: readonly Handling[],
  { actor, now, zone, locale }: WaitingInput,
): Promise<ChoreLine[]> {
  const [first] = parts
  if (!first) return []
  const t = wordsFor(locale, "replies")
  const { year } = first.item
  const list = OF_PROMISES.includes(chore)
    ? `/suggestions/promises?year=${year}`
    : `/suggestions/handling?year=${year}&view=${chore}`
  const unreached = OF_DESK.includes(chore) ? [] : await unitsWithoutLiaison(parts)
  const line = {
    code: `replies_${chore}`,
    id: String(year),
    sentence: t(`waiting.${chore}`, { item: itemText(first.item, t), count: parts.length }),
    detail: unreached.length === 0 ? "" : t("waiting.noLiaison", { units: listed(unreached, locale) }),
    href: parts.length === 1 || chore === "unsupervised" ? handlingPath(first) : list,
  }
  const { length: count } = chore === "overdue" ? await leftToUrge(db(), actor, parts, dayOf(now, zone)) : []
  if (count === 0) return [line]
  const press = { done: t("waiting.urged"), settle: () => urgeOverdue(actor, { year }, now) }
  return [{ ...line, button: t("waiting.urge", { count }), press }]
}

/**
 * For the desk: requests of units, what is overdue, rejected or can be closed, ratings that do not come, promises to report or to carry, and items
 * whose first signer, leader or supervisor is gone.
 */
export const waiting: Waiting = async (input) => {
  const { actor, now, zone, locale } = input
  if (!(await atDesk(actor))) return []
  const today = dayOf(now, zone)
  const year = today.slice(0, 4)
  const t = wordsFor(locale, "replies")
  const [requests, unrated, promises, withoutSigner, withoutLeader, toDo] = await Promise.all([
    db().handlingRequest.findMany({
      where: { decision: "waiting", assignment: { endedOn: "" } },
      include: {
        assignment: {
          select: {
            unitName: true,
            suggestion: { select: { id: true, number: true, title: true, mergedIntoId: true } },
          },
        },
      },
      orderBy: [{ assignment: { suggestion: { serial: "asc" } } }, { id: "asc" }],
    }),
    unratedByYear(today),
    openPromises(today),
    leftToCoSigners(db()),
    leftWithoutLeader(db(), now, zone),
    chores(actor.id, today),
  ])
  const choreLines = await Promise.all(
    toDo.flatMap(([chore, parts]) =>
      [...groupedBy(parts, ({ item }) => item.year).values()].map((some) => choreLine(chore, some, input)),
    ),
  )
  const common = {
    kind: t("waiting.kind"),
    button: t("waiting.open"),
    detail: "",
    due: null,
    marks: "suggestionHandling",
  }
  const ofGone = (code: string, key: "signerDead" | "leaderGone", { id, item }: Handling): WaitingItem => ({
    ...common,
    code,
    id,
    sentence: t(`waiting.${key}`, { item: itemText(item, t) }),
    href: handlingPath({ id, item }),
  })
  const asked = groupedBy(requests, ({ assignment: { unitName, suggestion }, ...request }) =>
    [suggestion.mergedIntoId ?? suggestion.id, unitName, sameRequestKey(request)].join(" "),
  )
  const ofPromises = (["uncarried", "unreported"] as const).filter((what) => promises[what] > 0)
  return [
    ...[...asked.values()].flatMap((copies) =>
      copies.slice(0, 1).map(
        ({ id, kind, reason, askedOn, assignmentId, assignment }): WaitingItem => ({
          ...common,
          code: "handling_request",
          id,
          due: instantOf(askedOn, "23:59", zone),
          sentence: t("waiting.request", {
            kind,
            unit: assignment.unitName,
            item: itemText(assignment.suggestion, t),
            count: copies.length,
          }),
          detail: reason,
          href: handlingPath({ id: assignmentId, item: assignment.suggestion }),
        }),
      ),
    ),
    ...choreLines.flat().map((line) => ({ ...common, ...line, due: instantOf(today, "23:59", zone) })),
    ...[...unrated].map(
      ([ofYear, count]): WaitingItem => ({
        ...common,
        code: "replies_unrated",
        id: String(ofYear),
        sentence: t("waiting.unrated", { year: String(ofYear), count }),
        href: `/suggestions/handling?year=${ofYear}&view=toRate`,
      }),
    ),
    ...withoutSigner.map((handling) => ofGone("reply_signer_dead", "signerDead", handling)),
    ...withoutLeader.map((handling) => ofGone("key_leader_gone", "leaderGone", handling)),
    ...ofPromises.map(
      (what): WaitingItem => ({
        ...common,
        code: `promises_${what}`,
        id: year,
        sentence: t(`waiting.${what}`, { count: promises[what] }),
        href: `/suggestions/promises?year=${year}`,
        marks: "suggestionPromises",
      }),
    ),
  ]
}
