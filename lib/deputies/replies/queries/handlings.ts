import { z } from "zod"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { suggestionSettingsOf } from "@/lib/deputies/suggestions/queries/desk"
import { SIGNED } from "@/lib/deputies/suggestions/queries/filters"
import { ITEM_KINDS, UNIT_PARTS } from "@/lib/deputies/suggestions/schema/item"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { countedDeadline, isReplaced } from "../rules/state"
import type { HandledItem, Handling, HandlingRecord, Reply } from "../schema/handling"
import { DECISIONS, RATINGS, type Rating, REPLY_CLASSES, REQUEST_KINDS } from "../schema/kinds"

const named = { select: { name: true } } as const
const withDue = { select: { id: true, due: true, state: true, supervisorId: true } } as const
const inRounds = { orderBy: { round: "asc" } } as const
const REPLY = { promise: { include: { followUp: withDue, reports: inRounds } } } as const
const ITEM = {
  id: true,
  kind: true,
  state: true,
  number: true,
  title: true,
  subject: true,
  mergedIntoId: true,
  intake: { select: { title: true, year: true } },
  signers: { where: SIGNED, select: { personId: true, name: true, person: named }, orderBy: { position: "asc" } },
  key: { include: { leader: named } },
  assignments: {
    where: { endedOn: "" },
    select: { part: true, unitName: true, unit: named, followUpId: true, replies: { select: { answeredOn: true } } },
    orderBy: { id: "asc" },
  },
} as const satisfies Prisma.SuggestionSelect
const HANDLING = {
  unit: named,
  followUp: withDue,
  suggestion: { select: ITEM },
  replies: { ...inRounds, include: REPLY },
  requests: { orderBy: [{ askedOn: "asc" }, { id: "asc" }] },
} satisfies Prisma.SuggestionAssignmentInclude

const itemKind = z.enum(ITEM_KINDS)
const unitPart = z.enum(UNIT_PARTS)
const requestChoices = z.object({ kind: z.enum(REQUEST_KINDS), decision: z.enum(DECISIONS) })
const ratingOf = (stored: string): Rating | null => RATINGS.find((rating) => rating === stored) ?? null

function itemOf(row: Prisma.SuggestionGetPayload<{ select: typeof ITEM }>): HandledItem {
  const { id, number, title, subject, intake, key } = row
  return {
    id,
    number,
    title,
    subject,
    kind: itemKind.parse(row.kind),
    year: intake.year,
    intakeTitle: intake.title,
    isWithdrawn: row.state === "withdrawn",
    mergeId: row.mergedIntoId ?? id,
    signers: row.signers.map(({ personId, name, person }) => ({ personId, name: person?.name ?? name })),
    key: key && { leaderId: key.leaderId, name: key.leader?.name ?? "" },
  }
}

type ReplyRow = Prisma.SuggestionReplyGetPayload<{ include: typeof REPLY }>

const replyOf = ({ promise, ...row }: ReplyRow, all: readonly ReplyRow[]): Reply => ({
  ...row,
  replyClass: REPLY_CLASSES.find((letter) => letter === row.replyClass) ?? null,
  attitude: ratingOf(row.attitude),
  result: ratingOf(row.result),
  promise: promise && {
    ...promise,
    isReplaced: isReplaced(row, promise.reports, all),
    dueOn: promise.followUp?.due ?? promise.promisedBy,
    reports: promise.reports.map((report) => ({ ...report, attitude: null, result: ratingOf(report.result) })),
  },
})

/** The units' parts of items, by year and number. Callers check permissions. */
export async function handlingsWhere(tx: Tx, where: Prisma.SuggestionAssignmentWhereInput): Promise<Handling[]> {
  const rows = await tx.suggestionAssignment.findMany({
    where,
    include: HANDLING,
    orderBy: [
      { suggestion: { intake: { year: "desc" } } },
      { suggestion: { intakeId: "asc" } },
      { suggestion: { serial: "asc" } },
      { suggestionId: "asc" },
      { id: "asc" },
    ],
  })
  if (rows.length === 0) return []
  const { periods } = await suggestionSettingsOf(tx)
  const { ownDays } = await officeSettingsOf(tx)
  return rows.map((row) => {
    const { id, unitId, handedOn, endedOn, followUpId } = row
    const parts = row.suggestion.assignments
    const answered = parts.flatMap(({ part, replies }) => (part === "assisting" ? [] : replies))
    const record: HandlingRecord = {
      id,
      unitId,
      handedOn,
      endedOn,
      followUpId,
      item: itemOf(row.suggestion),
      part: unitPart.parse(row.part),
      unitName: row.unit?.name ?? row.unitName,
      handedAs: row.unitName,
      leadRepliedOn: answered.map(({ answeredOn }) => answeredOn).sort()[0] ?? null,
      replies: row.replies.map((reply) => replyOf(reply, row.replies)),
      requests: row.requests.map((request) => ({ ...request, ...requestChoices.parse(request) })),
      followed: [row.followUp, ...row.replies.map(({ promise }) => promise?.followUp)].flatMap((item) => item ?? []),
    }
    const counted = countedDeadline(record, periods, ownDays)
    const dueOn = row.followUp?.due ?? record.replies.at(-1)?.dueOn ?? counted.due
    const giveBackBy = countPeriod(handedOn, periods.giveBack, ownDays).due
    const awaitsOpinions = record.part === "lead" && record.leadRepliedOn === null
    const silent = parts.filter((other) => other.part === "assisting" && other.followUpId && other.replies.length === 0)
    return {
      ...record,
      dueOn,
      giveBackBy,
      steps: dueOn === counted.due ? counted.steps : [],
      missingOpinions: awaitsOpinions ? silent.map(({ unit, unitName }) => unit?.name ?? unitName) : [],
    }
  })
}

/** What the same unit has, in the same role, of the items that are merged with this one. */
export const mergedParts = (tx: Tx, { id, item: { mergeId }, unitId, part }: Handling): Promise<Handling[]> =>
  handlingsWhere(tx, {
    id: { not: id },
    unitId: unitId ?? "",
    part,
    endedOn: "",
    suggestion: { OR: [{ id: mergeId }, { mergedIntoId: mergeId }] },
  })

/** The parts of a year's items, and of earlier ones that have a promise. */
export const handlingsOfYear = (tx: Tx, year: number): Promise<Handling[]> =>
  handlingsWhere(tx, {
    OR: [
      { suggestion: { intake: { year } } },
      { suggestion: { intake: { year: { lt: year } } }, replies: { some: { promise: { isNot: null } } } },
    ],
  })
