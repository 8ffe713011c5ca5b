import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { englishPageFor, manualPageNamed } from "@/lib/kernel/manual"
import { requireActor } from "@/lib/platform/auth"
import { ManualText } from "../manual-text"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("shell"))("help") }
}

export default async function HelpTopicPage({
  params,
  searchParams,
}: {
  params: Promise<{ page: string }>
  searchParams: Promise<{ lang?: string }>
}) {
  await requireActor()
  const { page } = await params
  if (!manualPageNamed(page) && !englishPageFor(page)) notFound()
  return <ManualText name={page} lang={(await searchParams).lang} />
}
