import { useLocale, useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import type { BackupCopyState } from "@/lib/core/office/queries/backup-copy"
import { LONGEST_BACKUP_FOLDER } from "@/lib/core/office/schema/backup-folder"
import { officeZone } from "@/lib/kernel/office-profile"
import { momentLabel } from "@/lib/kernel/zoned"
import { COPY_DAYS, SAME_DISK } from "@/lib/platform/backup/copies"
import { chooseBackupFolderAction } from "./admin/actions"

/** Asks for the folder that automatic backups are copied to. */
export function BackupFolderDialog({ folder }: Pick<BackupCopyState, "folder">) {
  const t = useTranslations("office.backupCopy")
  return (
    <FormDialog
      size="sm"
      label={t("choose")}
      lead={t("chooseLead", { days: COPY_DAYS })}
      submit={t("save")}
      action={chooseBackupFolderAction}
      fixed={{}}
    >
      <TextField
        name="folder"
        label={t("folder")}
        hint={t("folderHint")}
        defaultValue={folder}
        maxLength={LONGEST_BACKUP_FOLDER}
        autoComplete="off"
      />
    </FormDialog>
  )
}

/** One sentence on whether a backup exists elsewhere. */
export function BackupCopySummary({ copy: { folder, error, madeAt } }: { copy: BackupCopyState }) {
  const t = useTranslations("office.backupCopy")
  const locale = useLocale()
  if (error !== "") return error === SAME_DISK ? t("sameDisk", { folder }) : t("failed", { folder, error })
  if (madeAt) return t("exists", { time: momentLabel(madeAt, officeZone(), locale) })
  return folder === "" ? t("none") : t("coming", { folder })
}

/** Stays until a recent backup exists away from the server's disk. */
export function BackupCopyReminder({ copy }: { copy: BackupCopyState | null }) {
  const t = useTranslations("office.backupCopy")
  if (!copy?.isMissing) return null
  return (
    <div className="mb-4 print:hidden">
      <Callout tone="amber" title={t("title")}>
        <p className="mt-0 mb-2 break-words">
          <BackupCopySummary copy={copy} />
        </p>
        <BackupFolderDialog folder={copy.folder} />
      </Callout>
    </div>
  )
}
