import "../fonts/web-fonts"
import type { ReactNode } from "react"
import { AllWords } from "@/components/shell/all-words"
import { FileProgress } from "@/components/shell/file-progress"
import { TypedWorkGuard } from "@/components/ui/typed-work-guard"
import { requireActor } from "@/lib/platform/auth"

/** Sends visitors without a session to the sign-in page; every query and store asks its own policy all the same. */
export default async function OfficeLayout({ children }: { children: ReactNode }) {
  await requireActor()
  return (
    <AllWords>
      <TypedWorkGuard />
      {children}
      <FileProgress />
    </AllWords>
  )
}
