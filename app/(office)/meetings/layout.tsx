import type { ReactNode } from "react"
import { PlainFrame } from "../plain-frame"

export default function MeetingsLayout({ children }: { children: ReactNode }) {
  return <PlainFrame>{children}</PlainFrame>
}
