import "../fonts/web-fonts"
import type { ReactNode } from "react"
import { AllWords } from "@/components/shell/all-words"
import { FileProgress } from "@/components/shell/file-progress"
import { ListExports } from "@/components/ui/list/export-button"
import { TypedWorkGuard } from "@/components/ui/typed-work-guard"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { requireActor } from "@/lib/platform/auth"

/** Sends visitors without a session to the sign-in page; every query and store asks its own policy all the same. */
export default async function OfficeLayout({ children }: { children: ReactNode }) {
  const actor = await requireActor()
  return (
    <AllWords>
      <TypedWorkGuard />
      <ListExports allowed={mayTakeFiles(actor)}>{children}</ListExports>
      <FileProgress />
    </AllWords>
  )
}
