import type { ReactNode } from "react"
import { PlainFrame } from "../plain-frame"

export default function HistoryLayout({ children }: { children: ReactNode }) {
  return <PlainFrame>{children}</PlainFrame>
}
