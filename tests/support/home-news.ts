import { NO_STATE } from "@/lib/core/meeting-state/schema"
import { noteHomeSeen } from "@/lib/core/notices/store/by-hand"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"

/** Opens the home of the person with this name, and returns the messages that it says. */
export async function newsOnHome(name: string, now: Date): Promise<string> {
  const places = await db().participation.findMany({ where: { person: { name } } })
  const ids = places.map(({ id }) => id)
  await noteHomeSeen(ids, now)
  const lines = places.map(({ id: participationId, eventId }) =>
    linesOfPerson({ eventId, participationId, now: toMinutes(now), meetings: [], stateOf: () => NO_STATE }, [
      "notices",
    ]),
  )
  return (await Promise.all(lines))
    .flat()
    .filter(({ isNews }) => isNews)
    .map(({ sentence }) => `${sentence.values.title}\n${sentence.values.text}`)
    .join("\n")
}
