import type { ReactNode } from "react"
import { OfficeShell } from "@/components/shell/office-shell"
import { areasOff } from "@/lib/core/office/queries/areas"
import { requireActor } from "@/lib/platform/auth"
import { ServerTroubles } from "./server-troubles"

type Props = { wayBack?: { href: string; title: string }; children: ReactNode }

/** The layout with the office's menu. */
export async function PlainFrame({ wayBack, children }: Props) {
  const actor = await requireActor()
  return (
    <OfficeShell actor={actor} areasOff={await areasOff()} wayBack={wayBack}>
      <ServerTroubles actor={actor} />
      {children}
    </OfficeShell>
  )
}
