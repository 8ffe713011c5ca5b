"use client"

import { useTranslations } from "next-intl"
import { ActionForm } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { SHORTEST_PASSPHRASE } from "@/lib/kernel/backup-passphrase"
import { requestBackup } from "./request-backup"

export function DownloadForm() {
  const t = useTranslations("accounts.backup")
  const secret = { type: "password", required: true, maxLength: 200 }
  return (
    <ActionForm action={requestBackup} fixed={{}} submit={t("download")} done={t("done")} again>
      <TextField {...secret} name="password" label={t("password")} autoComplete="current-password" />
      <TextField
        {...secret}
        name="passphrase"
        label={t("passphrase")}
        hint={t("passphraseHint", { minimum: SHORTEST_PASSPHRASE })}
        autoComplete="new-password"
      />
      <TextField {...secret} name="repeated" label={t("repeated")} autoComplete="new-password" />
    </ActionForm>
  )
}
