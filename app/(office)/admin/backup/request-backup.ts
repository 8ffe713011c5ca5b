import { saveResponse } from "@/components/ui/save-file"
import type { BackupDownloadInput } from "@/lib/core/accounts/schema/backup-download"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"

/** Not a server action, because those cannot answer with a stream. */
export async function requestBackup(input: BackupDownloadInput): Promise<Outcome<null>> {
  const answer = await fetch("/admin/backup/file", { method: "POST", body: JSON.stringify(input), redirect: "manual" })
  if (answer.type === "opaqueredirect" || answer.status === 401) return refuse({ code: "not_signed_in" })
  if (!answer.ok) return refuse<Refusal>(await answer.json().catch(() => ({ code: "backup_failed" })))
  await saveResponse(answer)
  return accept(null)
}
