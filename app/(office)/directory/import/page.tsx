import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { Importer } from "@/components/core/imports/importer"
import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { PHONE_LIST } from "@/lib/core/directory/rules/import-lists"
import { requireActor } from "@/lib/platform/auth"
import { importPhoneListAction, previewPhoneListAction } from "./actions"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("directory"))("import.phoneList") }
}

export default async function PhoneListImportPage() {
  if (!mayOpenDirectory(await requireActor())) notFound()
  const t = await getTranslations("directory")
  return (
    <Importer
      title={t("import.phoneList")}
      lead={t("import.phoneListLead")}
      back={{ href: "/directory", label: t("import.toList") }}
      preview={previewPhoneListAction}
      confirm={importPhoneListAction}
    >
      <PastImports area="directory" action={PHONE_LIST.action} />
    </Importer>
  )
}
