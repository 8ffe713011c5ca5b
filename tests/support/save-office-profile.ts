import { beginNewOffice } from "@/lib/core/office/store/settings"
import { setOfficeProfile } from "@/lib/kernel/office-profile"
import { transaction } from "@/lib/platform/db"

/** Sets up the test's database as the first start does with these answers. */
export async function saveOfficeProfile(profile) {
  await transaction((tx) => beginNewOffice(tx, profile))
  setOfficeProfile(profile)
}
