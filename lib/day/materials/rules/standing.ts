import type { EventState } from "@/lib/core/contracts/change"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { MATERIAL_STATES, type Material, type MaterialState, type MaterialVersion, type NumberedCopy } from "../schema"
import { type Audience, audienceOf } from "./audience"

export const hasReached = ({ state }: Pick<Material, "state">, wanted: MaterialState): boolean =>
  MATERIAL_STATES.indexOf(state) >= MATERIAL_STATES.indexOf(wanted)

export const currentVersion = ({ versions, version }: Material): MaterialVersion =>
  versions.find(({ number }) => number === version) ?? {
    number: version,
    note: "",
    printed: 0,
    holderIds: [],
    file: null,
  }

/** Whether its readers can open it at this instant. */
export const isReadable = (material: Material, now: Date): boolean =>
  material.readable &&
  currentVersion(material).file !== null &&
  (material.readUntil === null || now.getTime() < Date.parse(material.readUntil))

export const isMissing = ({ outAt, backAt }: NumberedCopy): boolean => outAt !== null && backAt === null

/** Spare copies where no number was given: one for twenty readers, and at least two. */
const usualReserve = (readers: number): number => Math.max(2, Math.ceil(readers / 20))

/** The version that each person holds, or that is set aside for them under a number. */
function holdingsOf({ form, copies, versions }: Material): Map<string, number> {
  if (form === "numbered")
    return new Map(copies.flatMap(({ holderId, version }) => (holderId ? [[holderId, version] as const] : [])))
  const holdings = new Map<string, number>()
  for (const { number, holderIds } of versions) for (const id of holderIds) holdings.set(id, number)
  return holdings
}

/** A paper against the people of its event. Lists hold participation ids. */
export type Standing = Audience & {
  readonly reserve: number
  /** Copies to print. */
  readonly needed: number
  readonly holdings: ReadonlyMap<string, number>
  /** The others have theirs, and these have none. */
  readonly lacking: readonly string[]
  /** They hold an earlier version. */
  readonly outdated: readonly string[]
  /** They are absent, and a copy without a number or one that was not handed out is still counted as theirs. */
  readonly leftOver: readonly string[]
}

export function materialStateOf(material: Material, state: EventState): Standing {
  const { form, copies, version } = material
  const { listed, due } = audienceOf(material, state)
  const holdings = holdingsOf(material)
  for (const id of holdings.keys()) if (!listedAs(state.participants, id)) holdings.delete(id)
  const reserve = form === "screen" ? 0 : (material.reserve ?? usualReserve(due.length))
  const isSharedOut = form !== "screen" && hasReached(material, form === "numbered" ? "printed" : "handedOut")
  const coming = new Set(due)
  const handed = new Set(copies.filter(({ outAt }) => outAt !== null).map(({ holderId }) => holderId))
  const returned = new Set(copies.filter(({ backAt }) => backAt !== null).map(({ holderId }) => holderId))
  return {
    listed,
    due,
    reserve,
    needed: form === "screen" ? 0 : due.length + reserve,
    holdings,
    lacking: isSharedOut ? due.filter((id) => !holdings.has(id)) : [],
    outdated: [...holdings.keys()].filter((id) => (holdings.get(id) ?? version) < version && !returned.has(id)),
    leftOver: listed.filter((id) => holdings.has(id) && !coming.has(id) && !handed.has(id)),
  }
}

/** How many of those who come lack one of these papers that the others have, or hold an earlier version. */
export function countLacking(materials: readonly Material[], state: EventState): number {
  const standings = materials.map((material) => materialStateOf(material, state))
  const ids = standings.flatMap(({ due, lacking, outdated }) => [
    ...lacking,
    ...outdated.filter((id) => due.includes(id)),
  ])
  return new Set(ids).size
}
