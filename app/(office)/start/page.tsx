import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { requireActor } from "@/lib/platform/auth"
import { StartForm } from "./start-form"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("start"))("title") }
}

export default async function StartPage() {
  if (!mayCreateEvent(await requireActor())) notFound()
  const t = await getTranslations("start")
  return (
    <div className="max-w-4xl">
      <PageHead
        title={t("title")}
        lead={t("lead")}
        actions={<LinkButton href="/events/new">{t("withoutFiles")}</LinkButton>}
      />
      <StartForm />
    </div>
  )
}
