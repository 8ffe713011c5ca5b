import "../fonts/web-fonts"
import type { Metadata } from "next"
import type { ReactNode } from "react"
import { AllWords } from "@/components/shell/all-words"
import { FileProgress } from "@/components/shell/file-progress"
import { EditingQuestion } from "@/components/ui/editing/question"
import { ListExports } from "@/components/ui/list/export-button"
import { ToastList } from "@/components/ui/toast-list"
import { TypedWorkGuard } from "@/components/ui/typed-work-guard"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { REVISION_META } from "@/lib/kernel/editing"
import { requireActor, signedInUser } from "@/lib/platform/auth"

/** Unlike the layout itself, this is worked out anew with every page, and the back button brings it back with its page. */
export async function generateMetadata(): Promise<Metadata> {
  const user = await signedInUser()
  return user ? { other: { [REVISION_META]: String(user.revision) } } : {}
}

/** Sends visitors without a session to the sign-in page; every query and store asks its own policy all the same. */
export default async function OfficeLayout({ children }: { children: ReactNode }) {
  const actor = await requireActor()
  return (
    <AllWords>
      <TypedWorkGuard />
      <ListExports allowed={mayTakeFiles(actor)}>{children}</ListExports>
      <FileProgress />
      <EditingQuestion />
      <ToastList />
    </AllWords>
  )
}
