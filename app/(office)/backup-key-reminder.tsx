import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { Callout } from "@/components/ui/panel"
import { keyIsKeptElsewhere } from "@/lib/core/office/queries/backup-key"
import { confirmKeyKeptAction } from "./admin/actions"

/** Asks an administrator to keep a copy of the key of back-ups, until somebody confirms it. The launcher names the key. */
export async function BackupKeyReminder() {
  const fingerprint = process.env.HUIWU_KEY_FINGERPRINT
  if (!fingerprint || (await keyIsKeptElsewhere(fingerprint))) return null
  const t = await getTranslations("shell.backupKey")
  return (
    <div className="mb-4 print:hidden">
      <Callout tone="amber" title={t("title")}>
        <p className="mt-0 mb-2">{t("body")}</p>
        <FormDialog
          label={t("kept")}
          size="sm"
          lead={t("question")}
          action={confirmKeyKeptAction}
          fixed={{ fingerprint }}
          submit={t("confirm")}
        />
      </Callout>
    </div>
  )
}
