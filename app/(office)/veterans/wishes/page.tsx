import { getTranslations } from "next-intl/server"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { wishesPage } from "@/lib/veterans/queries/pages"
import { rollView } from "@/lib/veterans/schema/veteran"
import { ListFoot, type SearchParams } from "../../directory/_components/frame"
import { NoRoll } from "../_components/no-roll"
import { PaperLinks } from "../_components/parts"
import { WishTable } from "../_components/wish-table"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("parts.wishes") }
}

export default async function WishesPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const list = await wishesPage(actor, rollView.parse(await searchParams).page, clock.now())
  if (!list) return <NoRoll actor={actor} />
  const t = await getTranslations("veterans")
  return (
    <>
      <PageHead
        title={t("parts.wishes")}
        lead={t("wish.pageLead")}
        actions={list.total > 0 ? <PaperLinks search="paper=wishes" /> : null}
      />
      <Panel>
        <WishTable wishes={list.rows} today={list.today} />
        <ListFoot list={list} address="/veterans/wishes" />
      </Panel>
    </>
  )
}
