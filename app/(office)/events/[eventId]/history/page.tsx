import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { requireActor } from "@/lib/platform/auth"
import { historyFor } from "@/lib/workflows/undo/queries/list"
import { HistoryList } from "../../../history/history-list"

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ page?: string }> }

export async function generateMetadata() {
  return { title: (await getTranslations("undo"))("title") }
}

export default async function HistoryPage({ params, searchParams }: Props) {
  const found = await historyFor(await requireActor(), (await params).eventId, Number((await searchParams).page) || 1)
  return <HistoryList {...(found ?? notFound())} />
}
