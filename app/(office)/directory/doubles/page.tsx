import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { probableDoubles } from "@/lib/core/directory/queries/doubles"
import { requireActor } from "@/lib/platform/auth"
import { DirectoryHead } from "../_components/head"
import { PersonPairs, UnitPairs } from "./pairs"

export async function generateMetadata() {
  return { title: (await getTranslations("directory"))("parts.doubles") }
}

export default async function DoublesPage() {
  const actor = await requireActor()
  const { people, units, more } = (await probableDoubles(actor)) ?? notFound()
  const t = await getTranslations("directory.doubles")
  const mayMerge = mayRunDirectory(actor)
  return (
    <>
      <DirectoryHead part="doubles" />
      <div className="flex flex-col gap-4">
        {mayMerge ? null : <p className="m-0 text-ink-2">{t("askOrganiser")}</p>}
        <PersonPairs pairs={people} mayMerge={mayMerge} />
        <UnitPairs pairs={units} mayMerge={mayMerge} />
        {more > 0 ? <p className="m-0 text-ink-2">{t("more", { count: more })}</p> : null}
      </div>
    </>
  )
}
