import { getTranslations } from "next-intl/server"
import { openOffice } from "@/lib/core/events/store/office"
import { requireActor } from "@/lib/platform/auth"
import { RosterView } from "../events/[eventId]/duty/roster-view"

export async function generateMetadata() {
  return { title: (await getTranslations("duty"))("title") }
}

type Props = { searchParams: Promise<Record<string, unknown>> }

export default async function OfficeDutyPage({ searchParams }: Props) {
  await requireActor()
  return <RosterView eventId={await openOffice()} asked={await searchParams} />
}
