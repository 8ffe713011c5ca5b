import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { PHONE_LIST } from "@/lib/core/directory/rules/import-lists"
import { requireActor } from "@/lib/platform/auth"
import { PhoneListImport } from "./phone-list-import"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("directory"))("import.phoneList") }
}

export default async function PhoneListImportPage() {
  if (!mayOpenDirectory(await requireActor())) notFound()
  return (
    <PhoneListImport>
      <PastImports area="directory" action={PHONE_LIST.action} />
    </PhoneListImport>
  )
}
