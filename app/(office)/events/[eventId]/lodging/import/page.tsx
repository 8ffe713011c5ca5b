import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { deskOf, LodgingFrame, type LodgingPageProps } from "../_components/frame"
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
    <LodgingFrame pageData={pageData} tab={what === "rooms" ? "hotels" : "needs"}>
      <LodgingFileImport key={what} eventId={pageData.event.id} what={what} hotels={pageData.lodging.hotels} />
    </LodgingFrame>
  )
}
