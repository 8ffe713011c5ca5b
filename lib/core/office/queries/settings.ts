import { chosenFor } from "@/lib/kernel/severity"
import { db, type Tx } from "@/lib/platform/db"
import { readOncePerPage } from "@/lib/platform/read-once"
import { worksBy } from "../rules/working-day"
import { type OfficeSettings, officeSettings } from "../schema"

const readSettings = readOncePerPage(async (tx) =>
  completeSettings((await tx.officeSettings.findUnique({ where: { id: "office" } }))?.settings),
)

const cached = new WeakMap<Tx, OfficeSettings>()

/** Has this transaction read the settings again, because it has waited for their lock or written them. */
export const forgetSettings = (tx: Tx): void => void cached.delete(tx)

/**
 * The office's settings, with defaults for whatever is missing or invalid. A transaction reads them once, so do not change the result.
 * They contain no personal data, so there is no permission check.
 */
export async function officeSettingsOf(tx: Tx = db()): Promise<OfficeSettings> {
  const settings = cached.get(tx) ?? (await readSettings(tx))
  if (tx !== db()) cached.set(tx, settings)
  return settings
}

/** Whether what is made now belongs to the whole office, unless its maker restricts it. */
export const officeShares = async (tx: Tx = db()): Promise<boolean> => (await officeSettingsOf(tx)).sharing === "on"

/** The severities of checks that were chosen for an event, by itself or by the office. */
export const severitiesOf = async (event: { settings: Pick<OfficeSettings, "severities"> }, tx: Tx = db()) =>
  chosenFor(await officeSettingsOf(tx), event.settings)

/** Settings as stored, with defaults for whatever is missing or invalid. */
export function completeSettings(settings: unknown): OfficeSettings {
  const stored = officeSettings.safeParse(settings ?? {})
  return stored.success ? stored.data : officeSettings.parse({})
}

/** Says whether the office works on an ISO day. */
export const workingDaysOf = async (tx: Tx): Promise<(day: string) => boolean> =>
  worksBy((await officeSettingsOf(tx)).ownDays)
