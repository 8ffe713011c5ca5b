import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Tabs } from "@/components/ui/tabs"
import { carAccountAccessOf } from "@/lib/cars/car-accounts/queries/access"
import { IMPORTED_LISTS } from "@/lib/cars/car-accounts/rules/import/fields"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import type { SearchParams } from "../_components/account-parts"
import { ListImport } from "./list-import"

const listIn = z.enum(IMPORTED_LISTS).catch("vehicles")

export async function generateMetadata() {
  return { title: (await getTranslations("carAccounts"))("import.title") }
}

export default async function CarImportPage({ searchParams }: { searchParams: SearchParams }) {
  if (!(await carAccountAccessOf(await requireActor(), clock.now()))?.mayRecord) notFound()
  const list = listIn.parse((await searchParams).list)
  const t = await getTranslations("carAccounts")
  const tabs = IMPORTED_LISTS.map((other) => ({
    href: `/cars/import?list=${other}`,
    label: t(`lists.${other}`),
    here: other === list,
  }))
  const sample = (
    <FileLink href={`/cars/export?list=${list === "trips" ? "register" : list}`}>{t("import.sample")}</FileLink>
  )
  return (
    <>
      <PageHead title={t("import.title")} lead={t("import.lead")} actions={sample} />
      <Tabs label={t("import.title")} tabs={tabs} />
      <ListImport key={list} list={list} />
    </>
  )
}
