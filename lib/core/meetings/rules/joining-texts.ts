import { editJoinDetails, type JoinDetails, type SomeJoinDetails } from "@/lib/kernel/joining/details"
import { moveJoinDetails } from "@/lib/kernel/joining/printed-text"
import { officeProfile } from "@/lib/kernel/office-profile"

type Written = SomeJoinDetails & { readonly note: string; readonly description?: string }

/** A meeting's joining details after an edit, with its remarks and description, which are printed and so keep none of them. */
export function joiningAndTexts(
  before: Written | null,
  edit: Written,
): JoinDetails & { note: string; description: string } {
  let details = editJoinDetails(before, edit)
  const hasNewPasscode = !["", before?.joinPasscode].includes(details.joinPasscode)
  const texts = { description: edit.description ?? before?.description ?? "", note: edit.note }
  for (const field of ["description", "note"] as const) {
    const isNewer = !hasNewPasscode && texts[field] !== before?.[field]
    const moved = moveJoinDetails(texts[field], details, { isNewer, country: officeProfile().country })
    details = moved.details
    texts[field] = moved.text
  }
  return { ...details, ...texts }
}
