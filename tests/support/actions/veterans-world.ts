import { db } from "@/lib/platform/db"

const id = (n: number): string => `00000000-0000-7000-8000-${String(4400 + n).padStart(12, "0")}`

/** A roll of one veteran, with an open round that has one team. */
export const VETERANS = { bodyId: id(1), personId: id(2), roundId: id(3), teamId: id(4) }

export async function makeVeteransWorld(keeperId: string, leaderId: string): Promise<void> {
  const { bodyId, personId, roundId, teamId } = VETERANS
  await db().person.create({ data: { id: personId, name: "老干部甲", veteran: { create: { address: "和平街1号" } } } })
  const people = { members: { create: { personId } }, keepers: { create: { userId: keeperId } } }
  await db().body.create({
    data: { id: bodyId, name: "老干部", kind: "list", ...people, roll: { create: { id: "office" } } },
  })
  const round = {
    kind: "sick",
    scope: "picked",
    repeat: "none",
    title: "探望",
    destination: "",
    bring: "",
    everyDay: true,
  }
  const time = { fromDay: "2098-01-12", untilDay: "2098-01-12", startMinute: 540, endMinute: 1020, stopMinutes: 20 }
  const parts = { teams: { create: { id: teamId, name: "第1组", leaderId } }, stops: { create: { personId } } }
  await db().round.create({ data: { id: roundId, rollId: "office", ...round, ...time, ...parts } })
}
