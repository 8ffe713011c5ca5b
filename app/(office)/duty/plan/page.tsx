import { getTranslations } from "next-intl/server"
import { openOffice } from "@/lib/core/events/store/office"
import { requireActor } from "@/lib/platform/auth"
import { PlanView } from "../../events/[eventId]/duty/plan/plan-view"

export async function generateMetadata() {
  return { title: (await getTranslations("duty"))("plan") }
}

type Props = { searchParams: Promise<Record<string, unknown>> }

export default async function PlanOfficeDutyPage({ searchParams }: Props) {
  await requireActor()
  return <PlanView eventId={await openOffice()} asked={await searchParams} />
}
