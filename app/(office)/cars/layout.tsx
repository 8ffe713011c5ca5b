import type { ReactNode } from "react"
import { PlainFrame } from "../plain-frame"

export default function CarsLayout({ children }: { children: ReactNode }) {
  return <PlainFrame>{children}</PlainFrame>
}
