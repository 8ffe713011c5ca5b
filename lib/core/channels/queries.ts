import { mayEditOffice } from "@/lib/core/office/policy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { CHANNEL_KINDS, channelSettings } from "@/lib/kernel/channels"
import { isCongressOffice } from "@/lib/kernel/office-profile"
import { lookupAllowance } from "@/lib/platform/channels/members"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { mailIsSetUp, mailOfEnvironment } from "@/lib/platform/mail"
import { readOncePerPage } from "@/lib/platform/read-once"
import { unseal } from "@/lib/platform/sealed"
import { offeredChannels, routeOf, shownProxy } from "./rules"
import { lacksSender } from "./rules/mail"
import type { OpenChannels } from "./schema"
import { channelOrder } from "./schema"
export const SEALED_AS = "channel-settings"

const readChannels = readOncePerPage((tx) => tx.channel.findMany())

/** All channels with their secrets. `unreadable`: stored under another secret of the installation. Callers check permissions. */
export async function storedChannels(tx: Tx = db()) {
  const rows = await readChannels(tx)
  return CHANNEL_KINDS.map((kind) => {
    const {
      sealed = "",
      downSince = null,
      lastError = "",
      pausedUntil = null,
    } = rows.find((row) => row.kind === kind) ?? {}
    const text = sealed === "" ? "{}" : unseal(sealed, SEALED_AS)
    return {
      kind,
      downSince,
      lastError,
      pausedUntil,
      unreadable: text === null,
      settings: channelSettings.parse(JSON.parse(text ?? "{}")),
    }
  })
}

/** The channels that are on. The mail server of the environment serves unless another is switched on. */
export async function openChannels(tx: Tx = db()): Promise<OpenChannels> {
  const open = new Map(
    (await storedChannels(tx)).flatMap(({ kind, settings }) => (settings.on ? [[kind, settings] as const] : [])),
  )
  if (!open.has("mail") && mailIsSetUp()) {
    const organisation = isCongressOffice() ? "" : (await officeSettingsOf(tx)).name
    open.set("mail", channelSettings.parse(mailOfEnvironment(organisation)))
  }
  return open
}

/** These people with the channels by which they are reached, in the order of the list, without those who have died. Callers check permissions. */
export async function routedPeople(tx: Tx, eventId: string, ids: readonly string[]) {
  const open = await openChannels(tx)
  const rows = await tx.$queryRaw<
    {
      id: string
      personId: string
      name: string
      email: string
      phone: string
      channels: string[] | null
      isPlaceholder: boolean
    }[]
  >`
    SELECT place.id, "personId", person.name, person."isPlaceholder", channels,
      coalesce(contact.email, person.email) AS email, coalesce(contact.phone, person.phone) AS phone
    FROM "Participation" place JOIN "Person" person ON person.id = "personId"
    -- A placeholder without an address is reached through its unit's contact.
    LEFT JOIN LATERAL (SELECT liaison.email, liaison.phone FROM "Unit" unit JOIN "Person" liaison ON liaison.id = unit."liaisonId"
      WHERE person."isPlaceholder" AND person.email = '' AND person.phone = '' AND unit.name = person.unit LIMIT 1) contact ON true
    LEFT JOIN "ChannelChoice" ON "participationId" = place.id WHERE "eventId" = ${eventId} AND place.id = ANY(${ids}) AND place."listedUntil" IS NULL
      -- A guest without an address hears from their host.
      AND (place."guestOfId" IS NULL OR person.email <> '' OR person.phone <> '')
      AND NOT EXISTS (SELECT FROM "Death" death WHERE death."personId" = person.id) ORDER BY "listNumber", place.id`
  return {
    open,
    people: rows.map(({ channels, ...person }) => ({
      ...person,
      route: routeOf(open, person, channels && channelOrder.parse(channels)),
    })),
  }
}

/** The channels for their page, without secrets. Null unless the actor administers the office. */
export async function channelsFor(actor: Actor) {
  if (!mayEditOffice(actor)) return null
  const open = await openChannels()
  const wecom = open.get("wecom")
  const lookups = wecom && (await lookupAllowance(db(), wecom, clock.now()))
  return (await storedChannels()).map(({ settings, ...channel }) => {
    const inUse = open.get(channel.kind)
    return {
      ...channel,
      works: inUse !== undefined,
      lacksSender: inUse !== undefined && lacksSender(channel.kind, inUse),
      hasSecret: settings.secret !== "",
      hasRefreshToken: settings.refreshToken !== "",
      settings: { ...settings, secret: "", refreshToken: "", proxy: shownProxy(settings.proxy) },
      lookups: channel.kind === "wecom" ? lookups : undefined,
    }
  })
}

export type ShownChannel = NonNullable<Awaited<ReturnType<typeof channelsFor>>>[number]

/** The channels that a delegate can choose from, and those by which they are told now. */
export async function ownChannels({ eventId, participationId }: DelegateActor) {
  const { open, people } = await routedPeople(db(), eventId, [participationId])
  return { offered: offeredChannels(open), route: people[0]?.route ?? [] }
}
