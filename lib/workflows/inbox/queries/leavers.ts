import type { LeftLine } from "@/lib/core/contracts/left-work"
import { maySeeEvent } from "@/lib/core/events/policy"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { LEFT_WORK } from "@/lib/workflows/nouns/answers/left-work"

type WorkOfLeaver = { readonly userId: string; readonly name: string; readonly lines: readonly LeftLine[] }

/** The disabled accounts in whose name something is still open. None for those who do not see all events. */
export async function workOfLeavers(actor: Actor, now: Date, locale: Locale): Promise<WorkOfLeaver[]> {
  if (!maySeeEvent(actor, null)) return []
  const users = await db().user.findMany({
    select: { id: true, displayName: true, personId: true, disabledAt: true },
    orderBy: { id: "asc" },
  })
  const staying = new Set(users.filter(({ disabledAt }) => disabledAt === null).map(({ personId }) => personId))
  const today = dayOf(now, (await officeSettingsOf()).zone)
  const answers = await answersInUse(LEFT_WORK)
  const left: WorkOfLeaver[] = []
  for (const { id: userId, displayName: name, personId } of users.filter(({ disabledAt }) => disabledAt !== null)) {
    // Somebody who has another account has not left.
    const leaver = { userId, personId: staying.has(personId) ? null : personId, today, locale }
    const lines = (await Promise.all(answers.map((answer) => answer(leaver)))).flat()
    if (lines.length > 0) left.push({ userId, name, lines })
  }
  return left
}
