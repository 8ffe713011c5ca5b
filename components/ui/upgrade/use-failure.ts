"use client"

import { useTranslations } from "next-intl"
import { useToast } from "../toasts"
import { isFromUpgrade } from "./from-upgrade"
import { holdTyped } from "./keep-typed"

/** Says why a server action gave no answer: a fault of the server, the network, or an upgrade, after which it offers to reload. */
export function useFailure(): (error: unknown, offer?: Parameters<ReturnType<typeof useToast>>[2]) => void {
  const t = useTranslations("shell")
  const tell = useToast()
  return (error, offer) => {
    // Next gives what was thrown on the server a digest, under which the log has it.
    if (error instanceof Error && "digest" in error && !String(error.digest).startsWith("NEXT_"))
      return tell(t("serverFailed", { digest: String(error.digest) }), "refused", offer)
    if (!isFromUpgrade(error)) return tell(t("unreachable"), "refused", offer)
    holdTyped()
    tell(t("upgraded.body"), "refused", { label: t("upgraded.reload"), onSelect: () => window.location.reload() })
  }
}
