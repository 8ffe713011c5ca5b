import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { type OfficeProfile, setOfficeProfile } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayEditOffice } from "../policy"
import { forgetSettings, officeSettingsOf } from "../queries/settings"
import { chosenDays, enteredNotices } from "../rules/working-day"
import type { OfficeSettings } from "../schema"
import { type AreasOff, isAreaAvailable, OPTIONAL_AREAS, type OptionalArea } from "../schema/areas"

export type OfficeRefusal = { readonly code: "not_allowed" } | { readonly code: "room_hours_wrong" }

/** A rule that erases people sooner than before is announced anew. */
function eraseSince(before: OfficeSettings, { eraseMonths, zone }: OfficeSettings, now: Date): string {
  if (eraseMonths === 0) return ""
  const sooner = before.eraseMonths === 0 || eraseMonths < before.eraseMonths
  return sooner ? dayOf(now, zone) : before.eraseSince
}

/** The settings for a change. Writers take turns, so that neither undoes what the other has entered. */
export async function lockOfficeSettings(tx: Tx): Promise<OfficeSettings> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('office settings'))`
  forgetSettings(tx)
  return officeSettingsOf(tx)
}

/** Writes the settings. The caller has checked the right, and writes the audit row. */
export async function storeOfficeSettings(tx: Tx, settings: OfficeSettings): Promise<void> {
  await tx.officeSettings.upsert({ where: { id: "office" }, create: { id: "office", settings }, update: { settings } })
  forgetSettings(tx)
}

const switchOffUnavailable = (off: AreasOff, profile: OfficeProfile): OptionalArea[] =>
  OPTIONAL_AREAS.filter((area) => off.includes(area) || !isAreaAvailable(area, profile))

/**
 * A new installation shares and checks phones from the start, and leads its administrator through setting up. A congress has all
 * areas on until it chooses. Any other organisation starts without them.
 */
export async function beginNewOffice(tx: Tx, profile: OfficeProfile): Promise<void> {
  const isCongress = profile.organisation === "congress"
  await storeOfficeSettings(tx, {
    ...(await lockOfficeSettings(tx)),
    ...profile,
    areasOff: switchOffUnavailable(isCongress ? [] : OPTIONAL_AREAS, profile),
    asksForAreas: isCongress,
    selfApproval: !isCongress,
    settingUp: true,
    sharing: "on",
    asksDigits: true,
  })
}

/** Saves the office's settings. Refusals: not_allowed, room_hours_wrong (the day ends before it begins). */
export async function updateOfficeSettings(actor: Actor, asked: OfficeSettings): Promise<Outcome<null, OfficeRefusal>> {
  const saved = await inTransaction(async (tx): Promise<Outcome<null, OfficeRefusal>> => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    if (asked.dayTo <= asked.dayFrom) return refuse({ code: "room_hours_wrong" })
    const before = await lockOfficeSettings(tx)
    // Notices have a page of their own, and stay as they are.
    const ownDays = { ...chosenDays(asked.ownDays), ...enteredNotices(before.ownDays) }
    const input = {
      ...asked,
      ownDays,
      meetingCheckerId: before.meetingCheckerId,
      areasOff: switchOffUnavailable(before.areasOff, asked),
      asksForAreas: before.asksForAreas,
      sharing: before.sharing,
      settingUp: before.settingUp,
      eraseSince: eraseSince(before, asked, clock.now()),
    }
    await storeOfficeSettings(tx, input)
    await writeAudit(tx, actor, {
      action: "office.update",
      subject: { kind: "office", id: "office", title: input.name },
      before: { ...before, ownDays: chosenDays(before.ownDays) },
      after: { ...input, ownDays: chosenDays(ownDays) },
    })
    return accept(null)
  })
  if (saved.ok) setOfficeProfile(asked)
  return saved
}
