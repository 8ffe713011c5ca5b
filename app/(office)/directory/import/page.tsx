import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { requireActor } from "@/lib/platform/auth"
import { PhoneListImport } from "./phone-list-import"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("directory"))("import.phoneList") }
}

export default async function PhoneListImportPage() {
  if (!mayOpenDirectory(await requireActor())) notFound()
  const t = await getTranslations("directory")
  return (
    <>
      <PageHead
        title={t("import.phoneList")}
        lead={t("import.phoneListLead")}
        actions={<LinkButton href="/directory">{t("back")}</LinkButton>}
      />
      <PhoneListImport />
    </>
  )
}
