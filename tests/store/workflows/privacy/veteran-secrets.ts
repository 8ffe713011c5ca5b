import { db } from "@/lib/platform/db"

type Secrets = { readonly address: string; readonly health: string }

/** Puts a person on the roll, and into a round whose team the leader is responsible for. Returns the ids of both. */
export async function roundWithSecrets(
  keeperId: string,
  personId: string,
  leaderId: string,
  { address, health }: Secrets,
) {
  const people = { members: { create: { personId } }, keepers: { create: { userId: keeperId } } }
  await db().body.create({ data: { name: "老干部", kind: "list", ...people, roll: { create: { id: "office" } } } })
  await db().veteran.create({ data: { personId, address } })
  await db().healthRemark.create({ data: { personId, text: health } })
  const round = {
    kind: "festival",
    scope: "all",
    repeat: "none",
    title: "慰问",
    destination: "",
    bring: "",
    everyDay: true,
  }
  const time = { fromDay: "2098-01-12", untilDay: "2098-01-12", startMinute: 540, endMinute: 1020, stopMinutes: 20 }
  const { id: roundId } = await db().round.create({ data: { rollId: "office", ...round, ...time } })
  const { id: teamId } = await db().roundTeam.create({ data: { roundId, name: "第1组", leaderId } })
  await db().roundStop.create({ data: { roundId, teamId, personId, day: time.fromDay } })
  return { roundId, teamId }
}
