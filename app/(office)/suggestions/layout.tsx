import type { ReactNode } from "react"
import { PlainFrame } from "../plain-frame"

export default function DeskLayout({ children }: { children: ReactNode }) {
  return <PlainFrame>{children}</PlainFrame>
}
