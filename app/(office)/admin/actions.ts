"use server"

import { refresh } from "next/cache"
import { keyKeptInput } from "@/lib/core/office/schema"
import { backupFolderInput } from "@/lib/core/office/schema/backup-folder"
import { chooseBackupFolder } from "@/lib/core/office/store/backup-folder"
import { confirmKeyKept } from "@/lib/core/office/store/backup-key"
import { formAction } from "@/lib/platform/action"

export const confirmKeyKeptAction = formAction("office.key_kept", keyKeptInput, confirmKeyKept, () => refresh())
export const chooseBackupFolderAction = formAction("office.backup_folder", backupFolderInput, chooseBackupFolder, () =>
  refresh(),
)
