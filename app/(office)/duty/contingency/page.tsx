import { getTranslations } from "next-intl/server"
import { openOffice } from "@/lib/core/events/store/office"
import { requireActor } from "@/lib/platform/auth"
import { IncidentsView } from "../../events/[eventId]/incidents/incidents-view"

export async function generateMetadata() {
  return { title: (await getTranslations("incidents"))("plans") }
}

export default async function OfficePlansPage() {
  await requireActor()
  return <IncidentsView eventId={await openOffice()} />
}
