import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { PageHead } from "@/components/ui/page-head"
import { requireActor } from "@/lib/platform/auth"
import { mayHoldMeetings } from "@/lib/workflows/small-meetings/policy"
import { QuickChartForm } from "./quick-chart-form"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("smallMeetings"))("quick.title") }
}

export default async function QuickChartPage(): Promise<ReactElement> {
  if (!mayHoldMeetings(await requireActor())) notFound()
  const t = await getTranslations("smallMeetings")
  return (
    <>
      <PageHead title={t("quick.title")} lead={t("quick.lead")} />
      <QuickChartForm />
    </>
  )
}
