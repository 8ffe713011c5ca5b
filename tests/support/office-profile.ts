import { onTestFinished } from "vitest"
import { officeProfile, setOfficeProfile } from "@/lib/kernel/office-profile"

export const LONDON = { language: "en", country: "GB", zone: "Europe/London", organisation: "other" } as const
export const NEW_YORK = { ...LONDON, country: "US", zone: "America/New_York" } as const
export const CHINESE_COMPANY = {
  language: "zh-CN",
  country: "CN",
  zone: "Asia/Shanghai",
  organisation: "other",
} as const

/** Sets the process's profile until the running test ends. A store test saves one with `saveOfficeProfile` instead. */
export function pretendProfile(profile) {
  const before = officeProfile()
  setOfficeProfile(profile)
  onTestFinished(() => setOfficeProfile(before))
}
