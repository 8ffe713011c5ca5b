import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { GUESTS } from "@/lib/logistics/lodging/rules/import/guests"
import { deskOf, type LodgingPageProps } from "../_components/frame"
import { LodgingFileImport } from "./lodging-import"

const whatOf = async ({ searchParams }: LodgingPageProps) =>
  (await searchParams).what === "guests" ? "guests" : "rooms"

export async function generateMetadata(props: LodgingPageProps) {
  return { title: (await getTranslations("lodging"))(`import.${await whatOf(props)}`) }
}

export default async function ImportPage(props: LodgingPageProps) {
  const pageData = await deskOf(props)
  if (!pageData.mayEdit) notFound()
  const what = await whatOf(props)
  return (
    <LodgingFileImport key={what} eventId={pageData.event.id} what={what}>
      <PastImports area="lodging" action={GUESTS.action} eventId={pageData.event.id} />
    </LodgingFileImport>
  )
}
