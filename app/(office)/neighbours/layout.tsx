import type { ReactNode } from "react"
import { PlainFrame } from "../desk-frame"

export default function NeighboursLayout({ children }: { children: ReactNode }) {
  return <PlainFrame>{children}</PlainFrame>
}
