import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { requireActor } from "@/lib/platform/auth"
import { officeHistoryFor } from "@/lib/workflows/undo/queries/list"
import { HistoryList } from "./history-list"

export async function generateMetadata() {
  return { title: (await getTranslations("undo"))("title") }
}

export default async function OfficeHistoryPage({ searchParams }: { searchParams: Promise<{ page?: string }> }) {
  const found = await officeHistoryFor(await requireActor(), Number((await searchParams).page) || 1)
  return <HistoryList {...(found ?? notFound())} />
}
