import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { MoreFields } from "@/components/ui/more-fields"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { channelsFor, type ShownChannel } from "@/lib/core/channels/queries"
import { arrangeChannels } from "@/lib/core/channels/rules/arrange"
import { isHeldAfterRestore } from "@/lib/core/office/queries/restore-hold"
import { isInChina } from "@/lib/kernel/office-profile"
import { requireActor } from "@/lib/platform/auth"
import { DemoNote } from "../demo-note"
import { ChannelPanel } from "./channel-panel"

export async function generateMetadata() {
  return { title: (await getTranslations("channels"))("title") }
}

function Panels({ channels }: { channels: readonly ShownChannel[] }) {
  return (
    <div className="grid grid-cols-1 gap-4 lg:grid-cols-2">
      {channels.map((channel) => (
        <ChannelPanel key={channel.kind} channel={channel} />
      ))}
    </div>
  )
}

export default async function ChannelsPage() {
  const channels = (await channelsFor(await requireActor())) ?? notFound()
  const t = await getTranslations("channels")
  const { shown, folded } = arrangeChannels(channels, isInChina())
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} />
      <DemoNote />
      {(await isHeldAfterRestore()) ? (
        <div className="mb-4">
          <Callout
            tone="amber"
            title={t("restore.title")}
            action={<LinkButton href="/admin/channels/restore">{t("toDo.fix")}</LinkButton>}
          />
        </div>
      ) : null}
      <Panels channels={shown} />
      {folded.length > 0 ? (
        <div className="mt-4">
          <MoreFields label={t("chineseServices")}>
            <Panels channels={folded} />
          </MoreFields>
        </div>
      ) : null}
    </>
  )
}
