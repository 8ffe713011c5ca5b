import type { Metadata } from "next"
import { getTranslations } from "next-intl/server"
import { requireActor } from "@/lib/platform/auth"
import { ManualText } from "./manual-text"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("shell"))("help") }
}

export default async function HelpPage({ searchParams }: { searchParams: Promise<{ lang?: string }> }) {
  await requireActor()
  return <ManualText lang={(await searchParams).lang} />
}
