import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { Importer } from "@/components/core/imports/importer"
import { FileLink } from "@/components/ui/file-link"
import { Tabs } from "@/components/ui/tabs"
import { carAccountAccessOf } from "@/lib/cars/car-accounts/queries/access"
import { IMPORTED_LISTS, OF_CARS } from "@/lib/cars/car-accounts/rules/import/common"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { PastImports } from "../../history/past-imports"
import type { SearchParams } from "../_components/account-parts"
import { importCarListAction, previewCarListAction } from "../register/actions"

const listIn = z.enum(IMPORTED_LISTS).catch("vehicles")
const PAGES = { vehicles: "/cars/fleet", places: "/cars/places", trips: "/cars/register" } as const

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
  const above = (
    <div>
      <Tabs label={t("import.title")} tabs={tabs} />
      <p className="m-0 mb-2 text-ink-2">{t(`import.${list}`)}</p>
      <FileLink href={`/cars/export?list=${list === "trips" ? "register" : list}`}>{t("import.sample")}</FileLink>
    </div>
  )
  return (
    <Importer
      key={list}
      title={t("import.title")}
      lead={t("import.lead")}
      back={{ href: PAGES[list], label: t("import.toList") }}
      above={above}
      to={{ list }}
      preview={previewCarListAction}
      confirm={importCarListAction}
    >
      <PastImports area={list === "trips" ? "car-accounts" : "cars"} action={OF_CARS.action} list={list} />
    </Importer>
  )
}
