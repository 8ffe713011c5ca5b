import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { THE_PROGRAM } from "@/lib/kernel/actor"

/** Runs `work` while the office allows people to approve their own requests. */
export async function withSelfApproval<T>(work: () => Promise<T>): Promise<T> {
  const before = await officeSettingsOf()
  await updateOfficeSettings(THE_PROGRAM, { ...before, selfApproval: true })
  return work().finally(() => updateOfficeSettings(THE_PROGRAM, before))
}
