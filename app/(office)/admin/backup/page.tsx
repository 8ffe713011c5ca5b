import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { checkBackupAccess } from "@/lib/core/accounts/queries/backup-download"
import { backupCopyFor } from "@/lib/core/office/queries/backup-copy"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { BackupCopySummary, BackupFolderDialog } from "../../backup-copy"
import { DownloadForm } from "./download-form"

const NEEDS_SECRET = ["codes", "channels", "links"] as const

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("accounts.backup"))("title") }
}

export default async function BackupPage() {
  const [actor, t, refusals] = await Promise.all([
    requireActor(),
    getTranslations("accounts.backup"),
    getTranslations("refusals"),
  ])
  const access = await checkBackupAccess(actor)
  if (!access.ok && access.refusal.code === "not_allowed") notFound()
  const [copy, office] = await Promise.all([backupCopyFor(actor, clock.now()), getTranslations("office")])
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} />
      <div className="flex max-w-3xl flex-col gap-4">
        {copy ? (
          <Panel title={office("backupCopy.step")} actions={<BackupFolderDialog folder={copy.folder} />} padded>
            <p className="m-0 break-words">
              <BackupCopySummary copy={copy} />
            </p>
          </Panel>
        ) : null}
        <Panel title={t("download")} padded>
          {access.ok ? <DownloadForm /> : <Callout tone="amber" title={refusals("no_own_password")} />}
        </Panel>
        <Panel title={t("restoring")} padded>
          <p className="mt-0 mb-2">{t("howToRestore")}</p>
          <p className="mt-0 mb-3 font-mono">npx huiwu restore {t("files")}</p>
          <p className="mt-0 mb-2">{t("withoutSecret")}</p>
          <ul className="m-0 list-disc pl-5">
            {NEEDS_SECRET.map((part) => (
              <li key={part}>{t(`needsSecret.${part}`)}</li>
            ))}
          </ul>
        </Panel>
      </div>
    </>
  )
}
