import { getTranslations } from "next-intl/server"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"

/** The page of somebody who does not work at the desk. */
export async function NotAtDesk() {
  const t = await getTranslations("suggestions")
  return (
    <>
      <PageHead title={t("title")} />
      <Panel>
        <EmptyState title={t("desk.notAtDesk")}>{t("desk.notAtDeskBody")}</EmptyState>
      </Panel>
    </>
  )
}
