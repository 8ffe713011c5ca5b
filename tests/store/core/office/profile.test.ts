import { expect, test } from "vitest"
import { claimAdministrator, issueClaim } from "@/lib/core/accounts/store/claim"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { loadOfficeProfile } from "@/lib/core/office/queries/profile"
import { completeSettings, officeSettingsOf } from "@/lib/core/office/queries/settings"
import { OPTIONAL_AREAS } from "@/lib/core/office/schema/areas"
import { chooseAreas } from "@/lib/core/office/store/areas"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { DEFAULT_PROFILE, officeProfile, setOfficeProfile } from "@/lib/kernel/office-profile"
import { freshDatabase } from "@/tests/support/database"
import { CHINESE_COMPANY, LONDON } from "@/tests/support/office-profile"

freshDatabase()

test("an upgraded installation stays a Chinese congress in its zone", () => {
  expect(completeSettings({ zone: "Asia/Urumqi" })).toMatchObject({
    language: "zh-CN",
    country: "CN",
    zone: "Asia/Urumqi",
    organisation: "congress",
  })
})

test("the first start's answers take effect at once, reach another server, and can be changed", async () => {
  const account = { loginName: "helen", displayName: "Helen", password: "qx7m-vk2t-hw9r-zp4c" }
  const claimed = await claimAdministrator({ ...account, ...(await issueClaim()), profile: CHINESE_COMPANY })
  const admin = { kind: "user", id: claimed.value.userId, name: "Helen", role: "ADMINISTRATOR" }
  const areasOn = async () => {
    const { areasOff } = await officeSettingsOf()
    return OPTIONAL_AREAS.filter((area) => !areasOff.includes(area))
  }
  expect(initialSettings()).toMatchObject({ eventType: "ordinary", secondCheck: false })
  expect(await areasOn()).toEqual([])

  setOfficeProfile(DEFAULT_PROFILE)
  await loadOfficeProfile()
  expect(officeProfile()).toEqual(CHINESE_COMPANY)

  await chooseAreas(admin, { on: ["duty", "cars"] })
  expect(await areasOn()).toEqual(["duty", "cars"])
  await updateOfficeSettings(admin, { ...(await officeSettingsOf()), ...LONDON })
  expect(officeProfile()).toEqual(LONDON)
  expect(await areasOn()).toEqual(["duty"])
  await chooseAreas(admin, { on: [...OPTIONAL_AREAS] })
  expect(await areasOn()).toEqual(["duty", "integration"])
})
