import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { receiptView } from "@/lib/core/notices/schema/receipt-view"
import { requireActor } from "@/lib/platform/auth"
import { chainNoticeFor } from "@/lib/session/unit-receipts/queries/chain"
import { CHAIN } from "@/lib/session/unit-receipts/rules/chain/list"
import { importChainAction, previewChainAction } from "../actions"
import { ChainImporter } from "./chain-importer"

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<Record<string, string | string[]>> }

export async function generateMetadata() {
  return { title: (await getTranslations("unitReceipts"))("chain.title") }
}

export default async function ChainPage({ params, searchParams }: Props) {
  const { eventId } = await params
  const noticeId = receiptView.parse(await searchParams).notice || null
  const notice = await chainNoticeFor(await requireActor(), { eventId, noticeId })
  if (!notice) notFound()
  const t = await getTranslations("unitReceipts")
  return (
    <ChainImporter
      title={t("chain.title")}
      lead={t("chain.lead", { title: notice.title })}
      back={{
        href: `/events/${eventId}/notices${noticeId ? `?notice=${noticeId}` : "?tab=receipts"}`,
        label: t("chain.back"),
      }}
      preview={previewChainAction}
      confirm={importChainAction}
      to={{ eventId, noticeId }}
    >
      <PastImports area="units" action={CHAIN.action} list={CHAIN.name} eventId={eventId} />
    </ChainImporter>
  )
}
