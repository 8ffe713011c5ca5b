import { SIGNED } from "@/lib/deputies/suggestions/queries/filters"
import type { ItemText } from "@/lib/deputies/suggestions/schema/item"
import { AT_WORK } from "@/lib/follow-up/follow-up/schema/item"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import { asEntries } from "../rules/merged"
import { awaitsRatingBy, isLateOpinion, owesReply, stateOf } from "../rules/state"
import type { Handling, SignerActor, UnitActor } from "../schema/handling"
import type { HandlingState } from "../schema/kinds"
import { isUnit, openTo, REPLYING } from "./access"
import { handlingsWhere, mergedParts } from "./handlings"

/** The parts that the holder of a link may open; with `id`, that one alone. */
export async function ownHandlings(actor: UnitActor | SignerActor, id?: string): Promise<Handling[]> {
  const where = await openTo(actor)
  return where ? handlingsWhere(db(), { AND: [where, { id }] }) : []
}

type Counts = { all: number; waiting: number }

/** How many parts the holder of a link has, and how many of them wait: for a unit's reply, or for a first signer's rating. */
export function countsOf(actor: UnitActor | SignerActor, all: readonly Handling[]): Counts {
  const waiting = all.filter((handling) =>
    isUnit(actor) ? owesReply(handling) : awaitsRatingBy(handling, actor.personId),
  )
  const countOf = (some: Handling[]): number => (isUnit(actor) ? asEntries(some) : some).length
  const rest = all.filter((handling) => !waiting.includes(handling))
  return { all: countOf(waiting) + countOf(rest), waiting: countOf(waiting) }
}

export const countOwnHandlings = async (actor: UnitActor | SignerActor): Promise<Counts> =>
  countsOf(actor, await ownHandlings(actor))

/** The requests to give an item back that the desk has granted lately. The unit sees no more of such an item than its title. */
export const givenBackBy = ({ unitId }: UnitActor, since: string) =>
  db().handlingRequest.findMany({
    where: { kind: "giveBack", decision: "granted", decidedOn: { gte: since }, assignment: { unitId } },
    select: {
      id: true,
      decidedOn: true,
      assignment: { select: { suggestion: { select: { number: true, title: true } } } },
    },
    orderBy: { decidedOn: "desc" },
  })

export type UnitHandling = {
  readonly handling: Handling
  readonly text: ItemText
  /** The first signer's number, for a unit that replies to them; else "". */
  readonly phone: string
  /** The other units. Only the lead unit reads what the assisting ones have said. */
  readonly others: readonly (Pick<Handling, "id" | "unitName" | "part" | "dueOn"> & {
    opinion: string | null
    isLate: boolean
    state: HandlingState
    /** The day of its latest reply or opinion. */
    answeredOn: string | undefined
  })[]
}

async function asUnitReads(handling: Handling): Promise<UnitHandling> {
  const { id } = handling
  const suggestionId = handling.item.id
  const { version, contact, signers } = await db().suggestion.findUniqueOrThrow({
    where: { id: suggestionId },
    select: {
      version: true,
      contact: true,
      signers: {
        where: SIGNED,
        orderBy: { position: "asc" },
        take: 1,
        select: { person: { select: { phone: true } } },
      },
    },
  })
  const text = await db().suggestionText.findUniqueOrThrow({
    where: { suggestionId_version: { suggestionId, version } },
    select: { title: true, cause: true, grounds: true, plan: true },
  })
  const others = await handlingsWhere(db(), { suggestionId, endedOn: "", id: { not: id } })
  return {
    handling,
    text,
    phone: handling.part === "assisting" ? "" : contact || (signers[0]?.person?.phone ?? ""),
    others: others.map((other) => ({
      id: other.id,
      unitName: other.unitName,
      part: other.part,
      dueOn: other.dueOn,
      state: stateOf(other),
      answeredOn: other.replies.at(-1)?.answeredOn,
      opinion: handling.part === "lead" && other.part === "assisting" ? (other.replies[0]?.text ?? null) : null,
      isLate: handling.part === "lead" && isLateOpinion(other),
    })),
  }
}

type Urge = { readonly day: string; readonly text: string }

/** The desk's reminders of what these parts still owe, the newest first. One that went to several of them stands once. */
const urgesOf = (handlings: readonly Handling[]): Promise<Urge[]> =>
  db().followUpStep.findMany({
    where: {
      kind: "urge",
      item: {
        id: { in: handlings.flatMap(({ followed }) => followed.map(({ id }) => id)) },
        state: { in: [...AT_WORK] },
      },
    },
    select: { day: true, text: true },
    distinct: ["day", "text"],
    orderBy: { day: "desc" },
  })

/** One part as its unit reads it, with its parts of the items that are merged with it. Null for that of another unit. */
export async function unitHandling(
  actor: UnitActor,
  id: string,
): Promise<(UnitHandling & { merged: UnitHandling[]; urges: Urge[] }) | null> {
  const [handling] = await ownHandlings(actor, id)
  if (!handling) return null
  const merged = await Promise.all((await mergedParts(db(), handling)).map(asUnitReads))
  const urges = await urgesOf([handling, ...merged.map((other) => other.handling)])
  return { ...(await asUnitReads(handling)), merged, urges }
}

/** The replying parts of these items, by item. The caller has checked that the reader may read the items. */
export const repliesToItems = async (itemIds: readonly string[]): Promise<Map<string, Handling[]>> =>
  groupedBy(await handlingsWhere(db(), { ...REPLYING, suggestionId: { in: [...itemIds] } }), ({ item }) => item.id)
