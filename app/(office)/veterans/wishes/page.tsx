import { getTranslations } from "next-intl/server"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { wishesPage } from "@/lib/veterans/queries/pages"
import { rollView } from "@/lib/veterans/schema/veteran"
import type { SearchParams } from "../../directory/_components/frame"
import { StepButtons } from "../../history/step-buttons"
import { NoRoll } from "../_components/no-roll"
import { WishTable } from "../_components/wish-table"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("parts.wishes") }
}

export default async function WishesPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const { page } = rollView.parse(await searchParams)
  const list = await wishesPage(actor, clock.now())
  if (!list) return <NoRoll actor={actor} />
  const t = await getTranslations("veterans")
  return (
    <>
      <PageHead
        title={t("parts.wishes")}
        lead={t("wish.pageLead")}
        actions={
          <>
            <StepButtons area="veterans" />
            {list.rows.length > 0 ? <FileLink href="/veterans/paper?paper=wishes">{t("paper.print")}</FileLink> : null}
          </>
        }
      />
      <Panel>
        <WishTable
          wishes={list.rows}
          today={list.today}
          page={page}
          exportTo="/veterans/paper?paper=wishes&format=xlsx"
        />
      </Panel>
    </>
  )
}
