import type { LinkGuard } from "@/lib/core/contracts/links"
import { type OpenedLink, opensNoun } from "@/lib/core/directory/queries/standing-links"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { db, type Tx } from "@/lib/platform/db"
import { cardsOf } from "../rules/cards"
import { apartFrom, type RoundLine } from "../rules/lines"
import type { TeamView } from "../schema/phone"
import type { Round, WishLine } from "../schema/round"
import { rollFor } from "./roll"
import { readRound, roundContext, roundPageData } from "./round"
import { lastWishesOf, wishesOf } from "./wishes"

// What the holder of a standing link sees of the rounds.

/** The links of team leaders, of veterans and of those who own a wish open homes and phones, which only the roll's keepers read. */
export const linkGuard: LinkGuard = async (tx, actor) => {
  if (await rollFor(actor, tx)) return {}
  const wishes = await tx.task.findMany({
    where: { wish: { isNot: null }, status: { not: "DONE" } },
    select: { owner: { select: { personId: true } } },
  })
  const inOpenRound = { some: { round: { closedAt: null } } }
  const id = { in: wishes.flatMap(({ owner }) => owner?.personId ?? []) }
  return { closedPersons: { OR: [{ ledTeams: inOpenRound }, { roundStops: inOpenRound }, { id }] } }
}

async function leadsToRounds(link: OpenedLink, tx: Tx = db()): Promise<boolean> {
  const isValid = { id: link.id, revokedAt: null, person: { death: null } }
  return opensNoun(link, "veterans") && (await tx.standingLink.count({ where: isValid })) > 0
}

/** The team that the holder of a link is responsible for. Null for any other. */
export async function teamOfLink(link: OpenedLink, teamId: string, tx: Tx = db()) {
  const { personId } = link
  const team = personId && (await tx.roundTeam.findFirst({ where: { id: teamId, leaderId: personId } }))
  return team && (await leadsToRounds(link, tx)) ? team : null
}

/** The page of a team's phone. Once its round is closed, it shows no addresses. */
export async function teamView(link: OpenedLink, teamId: string, now: Date): Promise<TeamView | null> {
  const team = await teamOfLink(link, teamId)
  const pageData = team && (await roundPageData(db(), team.roundId, now))
  if (!team || !pageData) return null
  const { facts, lines, zone } = pageData
  const { title, closed, kind } = facts.round
  const head = { title, closed, zone, team: team.name, checkUp: kind === "checkUp" }
  if (closed) return { ...head, stops: [], calledOff: [] }
  const personIds = facts.stops.filter((stop) => stop.teamId === teamId).map(({ personId }) => personId)
  const calledOff = apartFrom(facts)
    .filter(({ stop }) => stop.teamId === teamId && stop.result === "")
    .map(({ veteran: { personId, name, diedOn } }) => ({ personId, name, died: diedOn !== null }))
  return { ...head, calledOff, stops: cardsOf(facts, lines, teamId, await lastWishesOf(db(), personIds)) }
}

export type OwnRounds = {
  /** The teams that they are responsible for, in open rounds. */
  readonly teams: readonly { id: string; name: string; round: Pick<Round, "title" | "fromDay" | "untilDay"> }[]
  /** Their own coming visits and check-ups. */
  readonly stops: readonly { round: Round; line: RoundLine }[]
  /** The open tasks that they own. */
  readonly wishes: readonly WishLine[]
}

export async function ownRounds(link: OpenedLink, now: Date): Promise<OwnRounds> {
  const { personId } = link
  if (!personId || !(await leadsToRounds(link))) return { teams: [], stops: [], wishes: [] }
  const teams = await db().roundTeam.findMany({
    where: { leaderId: personId, round: { closedAt: null } },
    select: { id: true, name: true, round: { select: { title: true, fromDay: true, untilDay: true } } },
    orderBy: { round: { fromDay: "asc" } },
  })
  const rounds = await db().round.findMany({
    where: { closedAt: null, stops: { some: { personId, result: "", day: { not: "" } } } },
    orderBy: { fromDay: "asc" },
  })
  const stops: OwnRounds["stops"][number][] = []
  for (const row of rounds) {
    const { facts, lines } = await readRound(db(), row, await roundContext(db(), now))
    const line = lines.find(({ stop }) => stop.personId === personId && stop.day >= facts.today)
    if (line) stops.push({ round: facts.round, line })
  }
  const open = { task: { status: { not: "DONE" as const }, owner: { personId } } }
  return { teams, stops, wishes: await wishesOf(db(), (await officeSettingsOf()).zone, open) }
}
