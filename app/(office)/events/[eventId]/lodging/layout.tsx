import type { ReactNode } from "react"
import { WaysBack } from "./_components/ways-back"

export default function LodgingLayout({ children }: { children: ReactNode }) {
  return <WaysBack>{children}</WaysBack>
}
