"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { providerAddress } from "../sign-in-request"

type Props = { name: string; next: string; error: string | null }

/** Leads to the office's identity provider, and says why somebody came back without being signed in. */
export function ProviderButton({ name, next, error }: Props) {
  const t = useTranslations("accounts.provider")
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<"unreachable" | "serverFailed" | null>(null)

  async function go() {
    setBusy(true)
    const address = await providerAddress(next)
    if (address instanceof URL) window.location.assign(address)
    else {
      setBusy(false)
      setProblem(address === "failed" ? "serverFailed" : "unreachable")
    }
  }
  const trouble = problem ?? (error === "AccessDenied" ? "noAccount" : error ? "failed" : null)
  return (
    <div className="mt-4 grid gap-3">
      {trouble ? <Callout tone="seal" title={t(trouble)} /> : null}
      <Button busy={busy} onClick={go}>
        {name ? t("named", { name }) : t("general")}
      </Button>
    </div>
  )
}
