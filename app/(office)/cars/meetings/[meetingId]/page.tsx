import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { requestChoices } from "@/lib/cars/cars/queries/choices"
import { formOfMeeting } from "@/lib/cars/cars/queries/meetings"
import { requireActor } from "@/lib/platform/auth"
import { RequestForm } from "../../_components/request-form"

export async function generateMetadata() {
  return { title: (await getTranslations("cars"))("request.add") }
}

export default async function MeetingCarPage({ params }: { params: Promise<{ meetingId: string }> }) {
  const actor = await requireActor()
  const { title, form } = (await formOfMeeting(actor, (await params).meetingId)) ?? notFound()
  const t = await getTranslations("cars")
  return (
    <>
      <PageHead title={t("request.add")} lead={t("onMeeting.lead", { title })} />
      <Panel padded className="max-w-4xl">
        <RequestForm given={form} choices={await requestChoices(actor)} payerName={title} />
      </Panel>
    </>
  )
}
