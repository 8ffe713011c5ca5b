import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { type EventHead, OFFICE_ID } from "@/lib/core/events/schema"
import { mayEditOffice } from "@/lib/core/office/policy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { Recent } from "@/lib/kernel/recent"
import { db, type Tx } from "@/lib/platform/db"
import { readOncePerPage } from "@/lib/platform/read-once"
import { inheritBranding } from "./rules/inherit"
import { type Branding, brandingFields, type OwnBranding } from "./schema"

type BrandedEvent = Pick<EventHead, "id" | "settings">
type Stored = Pick<OwnBranding, "colour" | "welcome" | "address" | "contactEmail" | "contactName"> & {
  isOffice: boolean
  logoId: string | null
  /** Width and height, from the header of the PNG. */
  size: Uint8Array | null
}

const COLUMNS = Prisma.sql`colour, welcome, address, "contactEmail", encode(sha256(logo), 'hex') AS "logoId", substring(logo FROM 17 FOR 8) AS size`

function ownBranding(row: Stored | undefined): OwnBranding {
  if (!row) return { ...brandingFields.parse({}), logo: null }
  const { isOffice: _, logoId: id, size, ...texts } = row
  const header = size && Buffer.from(size)
  const logo = id && header ? { id, width: header.readUInt32BE(0), height: header.readUInt32BE(4) } : null
  return { ...texts, contactPhone: "", logo }
}

const readBrandings = readOncePerPage(
  (tx, eventId: string) => tx.$queryRaw<Stored[]>`
    SELECT true AS "isOffice", "contactName", ${COLUMNS} FROM "OfficeBranding"
    UNION ALL SELECT false, '', ${COLUMNS} FROM "EventBranding" WHERE "eventId" = ${eventId}`,
)

/** What the event and the organisation have each entered. Callers check permissions. */
export async function loadOwnBrandings(
  event: BrandedEvent | null,
  tx: Tx,
): Promise<{ own: OwnBranding; office: OwnBranding; organisation: string }> {
  const rows = await readBrandings(tx, event?.id ?? "")
  const { name, contactPhone } = await officeSettingsOf(tx)
  const office = { ...ownBranding(rows.find(({ isOffice }) => isOffice)), contactPhone }
  if (!event) return { own: office, office, organisation: name }
  const contact = { contactName: event.settings.contactName, contactPhone: event.settings.contactPhone }
  return { own: { ...ownBranding(rows.find(({ isOffice }) => !isOffice)), ...contact }, office, organisation: name }
}

const meetsAtNamedVenue = async (eventId: string, tx: Tx): Promise<boolean> =>
  (await tx.meeting.count({ where: { eventId, room: { venue: { name: { not: "" } } } } })) > 0

/** How an event, or else the organisation, appears to attendees. It is public to anybody who has one of the event's links. */
export async function loadBranding(event: BrandedEvent | null, tx: Tx = db()): Promise<Branding> {
  const real = event?.id === OFFICE_ID ? null : event
  const { own, office, organisation } = await loadOwnBrandings(real, tx)
  const isAway = real !== null && !own.address && office.address !== "" && (await meetsAtNamedVenue(real.id, tx))
  return { ...inheritBranding(own, office, isAway), organisation }
}

/** For the form: what is entered, and what an empty field would take. Null if the actor may not edit it. */
export async function loadBrandingForm(
  actor: Actor,
  eventId: string | null,
): Promise<{ own: OwnBranding; inherited: OwnBranding } | null> {
  const access = eventId === null ? null : await eventFor(actor, eventId)
  if (!(eventId === null ? mayEditOffice(actor) : access && mayRunEvent(actor, access.membership))) return null
  const { own, office } = await loadOwnBrandings(access?.event ?? null, db())
  const empty = ownBranding(undefined)
  if (eventId === null) return { own, inherited: empty }
  return { own, inherited: inheritBranding(empty, office, await meetsAtNamedVenue(eventId, db())) }
}

const logos = new Recent<Buffer>(20)

/** A logo's PNG. Whoever knows its id has seen it. */
export async function loadLogo(id: string, tx: Tx = db()): Promise<Buffer | null> {
  const known = logos.get(id)
  if (known || !/^[0-9a-f]{64}$/.test(id)) return known ?? null
  const [row] = await tx.$queryRaw<{ logo: Uint8Array }[]>`
    SELECT logo FROM "OfficeBranding" WHERE sha256(logo) = decode(${id}, 'hex')
    UNION ALL SELECT logo FROM "EventBranding" WHERE sha256(logo) = decode(${id}, 'hex') LIMIT 1`
  return row ? logos.set(id, Buffer.from(row.logo)) : null
}
