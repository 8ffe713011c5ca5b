import { z } from "zod"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { mayReadFollowUp, SUPERVISOR_ROLES } from "../policy"
import { mayReadItem } from "../rules/moves"
import {
  counting,
  ENDINGS,
  ITEM_STATES,
  type Item,
  type Party,
  RETURNS,
  type ShownStep,
  SOURCE_KINDS,
  STEP_KINDS,
  type Who,
  type WholeItem,
} from "../schema/item"
import { withExcuses } from "./excuses"

/** A filter for the items that 督办 shows. The others only keep the deadline of a suggestion, which has its own page. */
export const IN_LEDGER = { answerPath: "" } as const satisfies Prisma.FollowUpItemWhereInput

const named = { select: { name: true } } as const
const present = { untilOn: null }
const ITEM = {
  asker: named,
  unit: named,
  owner: { select: { name: true, death: { select: { day: true } } } },
  supervisor: { select: { displayName: true } },
  helpers: { where: present, include: { unit: named, person: named }, orderBy: { id: "asc" } },
  checkPoints: { where: present, select: { day: true, text: true }, orderBy: { day: "asc" } },
} as const satisfies Prisma.FollowUpItemInclude
const STEP = {
  unit: named,
  owner: named,
  files: { select: { id: true, name: true }, orderBy: { id: "asc" } },
} as const satisfies Prisma.FollowUpStepInclude

const choices = z.object({
  sourceKind: z.enum(SOURCE_KINDS),
  state: z.enum(ITEM_STATES),
  returned: z.enum(RETURNS).nullable(),
  ending: z.enum(ENDINGS).nullable(),
})
export const stepKind = z.enum(STEP_KINDS)

function itemOf(row: Prisma.FollowUpItemGetPayload<{ include: typeof ITEM }>): Item {
  const { remindedAt, createdAt, changedAt, closedById, knownOn, askerName, ...item } = row
  return {
    ...item,
    ...choices.parse(item),
    keptColumns: keptColumns.parse(item.keptColumns),
    asker: row.asker?.name ?? askerName,
    unit: row.unit.name,
    owner: row.owner?.name ?? row.ownerName,
    ownerGone: Boolean(row.owner?.death),
    supervisor: row.supervisor.displayName,
    helpers: row.helpers.map(({ id, unitId, personId, unit, person, due, answeredOn }) => {
      return { id, unitId, personId, name: (unit ?? person)?.name ?? "", due, answeredOn }
    }),
  }
}

function stepOf(row: Prisma.FollowUpStepGetPayload<{ include: typeof STEP }>, zone: Zone): ShownStep {
  const { at, announced, itemId, position, ...step } = row
  return {
    ...step,
    enteredOn: dayOf(at, zone),
    kind: stepKind.parse(row.kind),
    counting: counting.nullable().parse(row.counting),
    unit: row.unit?.name ?? "",
    owner: row.owner?.name ?? row.ownerName,
  }
}

type Selection = Pick<Prisma.FollowUpItemFindManyArgs, "orderBy" | "skip" | "take">
const BY_NUMBER: Selection = { orderBy: [{ year: "asc" }, { number: "asc" }] }

/** Items as they stand, by their numbers unless another order is given. Callers check permissions. */
export async function itemsWhere(tx: Tx, where: Prisma.FollowUpItemWhereInput, some: Selection = {}): Promise<Item[]> {
  return withExcuses(tx, (await tx.followUpItem.findMany({ where, include: ITEM, ...BY_NUMBER, ...some })).map(itemOf))
}

/** The same with their steps. */
export async function wholeItemsWhere(tx: Tx, where: Prisma.FollowUpItemWhereInput): Promise<WholeItem[]> {
  const include = { ...ITEM, steps: { include: STEP, orderBy: { position: "asc" } } } as const
  const rows = await tx.followUpItem.findMany({ where, include, ...BY_NUMBER })
  const { zone } = await officeSettingsOf(tx)
  const items = rows.map((row) => ({ ...itemOf(row), steps: row.steps.map((step) => stepOf(step, zone)) }))
  return withExcuses(tx, items)
}

export const wholeItem = async (tx: Tx, id: string): Promise<WholeItem | null> =>
  (await wholeItemsWhere(tx, { id }))[0] ?? null

export async function whoIs(tx: Tx, party: Party): Promise<Who> {
  const { name } = party
  if (party.kind === "link") return { name, userId: null, personId: party.personId, unitId: party.unitId }
  if (party.kind !== "user") return { name, userId: null, personId: null, unitId: null }
  const account = await tx.user.findUnique({ where: { id: party.id }, select: { personId: true } })
  return { name, userId: party.id, personId: account?.personId ?? null, unitId: null }
}

/** Null when there is no such item, or the party may not read it. */
export async function itemFor(party: Party, id: string, tx: Tx = db()): Promise<{ item: WholeItem; who: Who } | null> {
  const item = await wholeItem(tx, id)
  const who = await whoIs(tx, party)
  return item && mayReadItem(party, who, item) ? { item, who } : null
}

/** Whether an item follows a suggestion whose newest reply, or the newest report on its promise, is not rated. */
export async function awaitsRating(tx: Tx, followUpId: string): Promise<boolean> {
  const assignment = { followUpId, part: { not: "assisting" } }
  const reply = await tx.suggestionReply.findFirst({ where: { assignment }, orderBy: { round: "desc" } })
  const report = await tx.promiseReport.findFirst({ where: { promise: { followUpId } }, orderBy: { round: "desc" } })
  return (reply ?? report)?.result === ""
}

/** A filter for the accounts that can be given an item to supervise. */
export const CAN_SUPERVISE: Prisma.UserWhereInput = { disabledAt: null, role: { in: [...SUPERVISOR_ROLES] } }

/** The accounts to offer as supervisors. */
export async function supervisorsFor(actor: Actor, tx: Tx = db()): Promise<{ id: string; name: string }[]> {
  if (!mayReadFollowUp(actor)) return []
  const users = await tx.user.findMany({ where: CAN_SUPERVISE, orderBy: { createdAt: "asc" } })
  return users.map(({ id, displayName }) => ({ id, name: displayName }))
}
