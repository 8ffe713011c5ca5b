import { getLocale, getTranslations } from "next-intl/server"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { clock } from "@/lib/platform/clock"
import { type LeftLinks, linksLeftBehind } from "@/lib/workflows/links/queries/left-behind"
import { ReplaceButton } from "./replace-button"

/** So many holders are named in one row. */
const NAMED = 30

async function Offer({ userId, name, links }: LeftLinks) {
  const [t, locale] = await Promise.all([getTranslations("links"), getLocale()])
  const groups = groupedBy(links, ({ kind, event, isOwn }) => [kind, event?.id, isOwn].join())
  const rows = [...groups].map(([key, some]) => {
    const { kind, event, isOwn } = some[0] as (typeof some)[number]
    const holders = [...new Set(some.map(({ holder }) => holder))]
    const names = listed(holders.slice(0, NAMED), locale)
    const all = holders.length > NAMED ? t("left.andMore", { names }) : names
    return { key, cells: [t(`kinds.${kind}`), event?.title, some.length, isOwn ? t("left.own", { names }) : all] }
  })
  const title = t("left.title", { name })
  return (
    <div className="mb-4">
      <Panel title={title} actions={<ReplaceButton userId={userId} name={name} />}>
        <p className="m-0 px-4 py-3">{t("replaceLead")}</p>
        <List label={title} columns={[t("kind"), t("event"), t("left.count"), t("holder")]} rows={rows} />
      </Panel>
    </div>
  )
}

/** For each disabled account, the links that it can still open, until they have been replaced. */
export async function LinksLeftBehind({ actor }: { actor: Actor }) {
  const left = await linksLeftBehind(actor, clock.now())
  return left.map((account) => <Offer key={account.userId} {...account} />)
}
