import { openChannels } from "@/lib/core/channels/queries"
import { bodyLines } from "@/lib/core/directory/queries/body-pages"
import { unitsFor } from "@/lib/core/directory/queries/units"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { mayEditOffice } from "@/lib/core/office/policy"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import type { ShownLeaderOrder } from "@/lib/core/rank/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { ChannelKind } from "@/lib/kernel/channels"
import { db } from "@/lib/platform/db"

export type FirstSteps = {
  /** Whether Today shows them unasked. */
  isOffered: boolean
  name: string
  people: number
  units: number
  bodies: { name: string; members: number }[]
  rooms: number
  order: ShownLeaderOrder | null
  /** The other accounts that can sign in. */
  colleagues: number
  channels: ChannelKind[]
  phones: { isAnswered: boolean; address: string | null }
}

/** Whether any meeting or event has been published. From then on Today offers no help with setting up. */
export const hasPublished = async (): Promise<boolean> =>
  (await db().planVersion.findFirst({ where: { status: "PUBLISHED" }, select: { id: true } })) !== null

/** How far the office is set up, for its administrators. Unless `isAsked`, null once the steps are put away or anything is published. */
export async function firstSteps(actor: Actor, now: Date, isAsked = false): Promise<FirstSteps | null> {
  if (!mayEditOffice(actor) || !mayCreateEvent(actor)) return null
  const { name, settingUp, linkAddress } = await officeSettingsOf()
  const isOffered = settingUp && !(await hasPublished())
  if (!isOffered && !isAsked) return null
  const [people, units, bodies, rooms, accounts, channels] = await Promise.all([
    joinablePersons(db(), actor).then((where) => db().person.count({ where })),
    unitsFor(actor),
    bodyLines(actor, now),
    db().room.count(),
    db().user.count({ where: { disabledAt: null } }),
    openChannels(),
  ])
  return {
    isOffered,
    name,
    people,
    units: units.length,
    bodies: (bodies ?? [])
      .filter(({ archived }) => !archived)
      .map((body) => ({ name: body.name, members: body.members })),
    rooms,
    order: await leaderOrderFor(actor, now),
    colleagues: accounts - 1,
    channels: [...channels.keys()],
    phones: { isAnswered: linkAddress !== "", address: await loadLinkAddress() },
  }
}
