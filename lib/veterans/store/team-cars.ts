import { type ServedRequest, servedRequests } from "@/lib/cars/cars/queries/requests"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { isLive } from "@/lib/cars/cars/rules/rides"
import type { Wish } from "@/lib/cars/cars/schema/request"
import { placeNamed } from "@/lib/cars/cars/store/places"
import { cancelRequest, changeRequest, makeRequest } from "@/lib/cars/cars/store/requests"
import type { Actor } from "@/lib/kernel/actor"
import { clockText } from "@/lib/kernel/day-minutes"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { toMinutes } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import { instantOf, type Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { readRound, roundContext } from "../queries/round"
import { TEAM_ORIGIN } from "../queries/team-cars"
import { type RoundLine, toursOf } from "../rules/lines"
import { isDrivenTo } from "../rules/team-car"
import type { Round } from "../schema/round"

/** What a team's day needs of the dispatcher. `to`: the area of its first call. `onward`: those that follow, if any. */
type Need = Pick<Wish, "at" | "riderIds" | "groupName" | "groupCount" | "purpose"> & {
  readonly backAt: number
  readonly to: string
  readonly onward?: readonly string[]
}
type Writing = { readonly tx: Tx; readonly actor: Actor; readonly now: Date }

/** As long as the name of a group of riders may be. */
const GROUP_NAME = 40

/** The request names no veteran, and not the round, whose title may name one. */
function needOf(round: Round, tour: readonly RoundLine[], baseName: string, zone: Zone): Need | null {
  const [first] = tour
  const [to, ...onward] = tour
    .map(({ area }) => area)
    .filter((area) => area !== "" && area !== baseName)
    .filter((area, nth, all) => area !== all[nth - 1])
  const start = first && instantOf(first.stop.day, clockText(round.startMinute), zone)
  if (!start || !to || !first.team?.leader || !first.team.cars) return null
  const { leader, others, name } = first.team
  // 王 芳 is one name, and 王芳 李明 are two.
  const groupCount = others.split(/[、，,；;/]|(?<=\p{Script=Han}{2})\s+/u).filter((part) => part.trim()).length
  const at = toMinutes(start)
  return {
    to,
    ...(onward.length > 0 && { onward }),
    at,
    backAt: at + (tour.at(-1)?.minute ?? round.startMinute) - round.startMinute + round.stopMinutes,
    riderIds: [leader.personId],
    groupName: groupCount > 0 ? [...others].slice(0, GROUP_NAME).join("") : "",
    groupCount,
    purpose: `${wordsFor(officeLocale(), "veterans")(`kinds.${round.kind}`)} ${name}`,
  }
}

/** The needs of all teams that go by car, by "<team> <day>". */
async function needsOf({ tx, now }: Writing, baseId: string): Promise<Map<string, Need>> {
  const needs = new Map<string, Need>()
  // A day before today in any zone, so that rounds of the past are not read.
  const since = new Date(+now - 86_400_000).toISOString().slice(0, 10)
  const rounds = await tx.round.findMany({
    where: { kind: { not: "checkUp" }, teams: { some: { byCar: true, stops: { some: { day: { gte: since } } } } } },
  })
  if (rounds.length === 0) return needs
  const context = await roundContext(tx, now)
  const baseName = context.places.find(({ id }) => id === baseId)?.name ?? ""
  for (const row of rounds) {
    const { facts, lines } = await readRound(tx, row, context)
    for (const tour of toursOf(lines.filter((line) => isDrivenTo(line, context.today)))) {
      const need = needOf(facts.round, tour, baseName, context.zone)
      if (need) needs.set(`${tour[0]?.stop.teamId} ${tour[0]?.stop.day}`, need)
    }
  }
  return needs
}

/** Cancels a request and forgets what it asked, so that the same need asks anew when it comes back. */
async function release({ tx, actor, now }: Writing, key: string, request: ServedRequest): Promise<void> {
  if (isLive(request) && !(await cancelRequest(tx, actor, { requestId: request.id, evenIfDriven: true }, now)).ok)
    return
  if (request.originKey !== key) await tx.carRequest.update({ where: { id: request.id }, data: { originKey: key } })
}

async function follow(writing: Writing, baseId: string, key: string, need: Need, last?: ServedRequest): Promise<void> {
  const { tx, actor, now } = writing
  const originKey = `${key} ${fingerprint(JSON.stringify(need))}`
  const current = last && isLive(last) ? last : undefined
  const hasLeft = current?.rides.some(({ state, pickUpAt }) => state !== "PLANNED" || pickUpAt <= toMinutes(now))
  if (last?.originKey === originKey || hasLeft || need.backAt <= toMinutes(now)) return
  const { to, onward = [], ...rest } = need
  const placeIds: string[] = []
  for (const name of [to, ...onward]) {
    const area = await placeNamed(tx, actor, name, { home: true })
    if (!area.ok) return
    placeIds.push(area.value.placeId)
  }
  const [toId = "", ...onwardIds] = placeIds
  const ends = { fromId: baseId, toId, onwardIds }
  const wish = { ...rest, ...ends, originKey, shape: "WAIT", arrive: true, alone: true } as const
  if (current && (await changeRequest(tx, actor, { ...wish, requestId: current.id }, now)).ok) return
  if (last) await release(writing, key, last)
  await makeRequest(tx, actor, { ...wish, originKind: TEAM_ORIGIN }, now)
}

/**
 * Keeps one request for a car that goes along for each day of each team that goes by car. It acts only where a need differs from what was
 * last asked, so what the dispatcher has changed or declined stays. A car that has left is not changed.
 */
export async function followTeams(tx: Tx, actor: Actor, now: Date): Promise<void> {
  const { baseId } = await carRuleOf(tx)
  if (!baseId) return
  const writing = { tx, actor, now }
  const needs = await needsOf(writing, baseId)
  const days = [...needs.keys()].map((key) => ({ originKey: { startsWith: key } }))
  const requests = await servedRequests(tx, { originKind: TEAM_ORIGIN, OR: [{ backAt: { gt: now } }, ...days] })
  const keyOf = ({ originKey }: ServedRequest): string => originKey.split(" ", 2).join(" ")
  const asked = requests.filter((request) => isLive(request) || request.originKey !== keyOf(request))
  for (const request of asked) if (!needs.has(keyOf(request))) await release(writing, keyOf(request), request)
  for (const [key, need] of needs) {
    const own = asked.filter((request) => keyOf(request) === key)
    await follow(writing, baseId, key, need, own.find(isLive) ?? own.at(-1))
  }
}
