import { officeProfile, setOfficeProfile } from "@/lib/kernel/office-profile"
import { repeat } from "@/lib/platform/repeat"
import { officeSettingsOf } from "./settings"

/** A change that another server has saved takes effect here within this time. */
const INTERVAL_MS = 10_000

/** Loads the stored profile into this process, unless the process saves a newer one meanwhile. */
export async function loadOfficeProfile(): Promise<void> {
  const before = officeProfile()
  const stored = await officeSettingsOf()
  if (officeProfile() === before) setOfficeProfile(stored)
}

export async function startFollowingProfile(): Promise<void> {
  await loadOfficeProfile()
  repeat("office_profile", INTERVAL_MS, loadOfficeProfile)
}
