import { turnRides } from "@/lib/cars/cars/store/turn-rides"
import { wordsOf } from "@/lib/core/contracts/words"
import { readOnlyPersons } from "@/lib/core/directory/queries/person"
import { hasUnsoundMembership } from "@/lib/core/directory/queries/unsound"
import { raiseDrafts } from "@/lib/core/directory/store/deaths"
import { valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Refusal, refuse } from "@/lib/kernel/outcome"
import { askFirst } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { ownRidesOf } from "../queries/household"
import { rollFor, veteranOf } from "../queries/roll"
import { RIDE_ORIGIN, roundPageData } from "../queries/round"
import { TEAM_ORIGIN } from "../queries/team-cars"
import { whenWords } from "../rules/day-words"
import { closingRefusal } from "../rules/lines"
import { type OpenRoll, openRoll, VETERAN_STEPS } from "./open"
import { syncRides } from "./rides"
import { tellLeader, tellTeams } from "./tell"

const say = wordsOf("veterans")

const ORIGINS = { in: [RIDE_ORIGIN, TEAM_ORIGIN] }

type Changes = readonly RowChange[]

/** A closed round stays as it is, none closes while somebody has no result, and a stop stays where its result was reported. */
async function roundRefusal({ tx, now }: OpenRoll, made: Changes): Promise<Refusal | null> {
  const rounds = made.filter(({ table }) => table === "Round")
  const roundIds = [
    ...valuesIn(made, "Round", "id"),
    ...valuesIn(made, "RoundTeam", "roundId"),
    ...valuesIn(made, "RoundStop", "roundId"),
  ]
  for (const { id, closedAt } of await tx.round.findMany({ where: { id: { in: roundIds } } })) {
    const own = rounds.find(({ becomes }) => becomes?.id === id)
    if (closedAt && !own?.becomes?.closedAt) return { code: "round_closed" }
    const closing = !closedAt && own?.was?.closedAt ? await roundPageData(tx, id, now) : null
    const refusal = closing && closingRefusal(closing.lines)
    if (refusal) return refusal
  }
  const left = new Map(
    made.filter(({ table }) => table === "RoundStop").map(({ becomes }) => [becomes?.id, becomes?.result]),
  )
  const stops = await tx.roundStop.findMany({
    where: { id: { in: valuesIn(made, "RoundStop", "id") } },
    include: { person: true },
  })
  const reported = stops.find(({ id, result }) => left.has(id) && left.get(id) !== result)
  return reported ? { code: "stop_changed", name: reported.person.name } : null
}

/** Details that are now kept elsewhere are not changed from here. */
async function detailsRefusal({ tx, actor }: OpenRoll, made: Changes): Promise<Refusal | null> {
  const edited = made.filter(({ table, was, becomes }) => table === "Person" && was && becomes)
  const closed = await readOnlyPersons(tx, actor, valuesIn(edited, "Person", "id"))
  const first = edited.find(({ becomes }) => closed.has(String(becomes?.id)))
  return first ? { code: "details_elsewhere", name: String(first.becomes?.name) } : null
}

async function hasRideOfDead({ tx, now }: OpenRoll, personIds: string[]): Promise<boolean> {
  const dead = (await tx.death.findMany({ where: { personId: { in: personIds } } })).map((death) => death.personId)
  return (await ownRidesOf(tx, dead, now)).length > 0
}

/** When a death goes or comes, the teams hear of the person's own stops, and of those of the household that it had put off. */
async function tellOfDeath(open: OpenRoll, made: Changes): Promise<void> {
  const death = made.find(({ table, was, becomes }) => table === "Death" && !(was && becomes))
  const late = death && (await veteranOf(open.tx, String((death.was ?? death.becomes)?.personId)))
  if (!late) return
  await tellTeams(open, late, late.diedOn ? "died" : "alive")
  for (const { table, was, becomes } of made) {
    if (table !== "RoundStop" || !was || !becomes || was.teamId === becomes.teamId) continue
    const planned = was.teamId ? was : becomes
    const day = String(planned.day)
    const team = await open.tx.roundTeam.findUnique({ where: { id: String(planned.teamId) }, include: { round: true } })
    if (!team?.leaderId || day < open.today) continue
    const { name } = await open.tx.person.findUniqueOrThrow({ where: { id: String(planned.personId) } })
    const minute = typeof planned.minute === "number" ? planned.minute : null
    const line = (locale: Locale): string =>
      wordsFor(locale, "veterans")(was.teamId ? "mail.resumed" : "mail.putOff", {
        late: late.name,
        name,
        when: whenWords(day, minute, locale),
      })
    await tellLeader(open, { leaderId: team.leaderId, title: team.round.title, day, about: String(planned.id), line })
  }
}

/** Cancelled requests of rounds that never had a car must not keep a person whom the turn takes away. */
async function dropIdleRides({ tx }: OpenRoll, made: Changes): Promise<void> {
  const personId = {
    in: valuesIn(
      made.filter(({ was }) => !was),
      "Person",
      "id",
    ),
  }
  const idle = { originKind: ORIGINS, state: "CANCELLED", stops: { none: {} }, riders: { some: { personId } } }
  await unnoted(tx, () => tx.carRequest.deleteMany({ where: idle }))
}

/** The car of a stop that was deleted has been released, so the stop comes back without the mark that it has asked for one. */
const unasked = (change: RowChange): RowChange =>
  change.table === "RoundStop" && !change.becomes ? { ...change, was: { ...change.was, asked: "" } } : change

/** Only the keepers of the roll see its steps. */
export const rowSteps: RowSteps = {
  rules: VETERAN_STEPS,
  of: "office",
  reach: async (actor, _, tx) => ((await rollFor(actor, tx)) ? "all" : "none"),
  async turn(turning, reverse, made, origin) {
    const { tx, actor, now } = turning
    const opened = await openRoll(tx, actor, now)
    if (!opened.ok) return opened
    const open = opened.value
    const refusal = (await roundRefusal(open, made)) ?? (await detailsRefusal(open, made))
    if (refusal) return refuse(refusal)
    const personIds = [
      ...new Set([...valuesIn(made, "Death", "personId"), ...valuesIn(made, "BodyMember", "personId")]),
    ]
    await raiseDrafts(tx, personIds)
    await dropIdleRides(open, made)
    const turned = await turnRides(turning, reverse, made.map(unasked), origin)
    if (!turned.ok) return turned
    if ((await hasUnsoundMembership(tx, made)) || (await hasRideOfDead(open, personIds)))
      return refuse({ code: "step_blocked" })
    await tellOfDeath(open, made)
    const asked = (): Promise<number> =>
      tx.carRequest.count({ where: { originKind: ORIGINS, state: { not: "CANCELLED" } } })
    const standing = await asked()
    await syncRides(tx, actor, now)
    const count = (await asked()) - standing
    if (count > 0)
      askFirst(tx, [{ title: say((t) => t("ridesAgain.title")), lines: [say((t) => t("ridesAgain.line", { count }))] }])
    return accept(null)
  },
}
