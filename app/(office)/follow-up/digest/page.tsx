import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { SelectField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { PageFilters } from "@/components/ui/list/filters"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { DIGEST_DAYS, digestFor } from "@/lib/follow-up/follow-up/queries/pages"
import { dayText } from "@/lib/follow-up/follow-up/rules/words"
import { ledgerView } from "@/lib/follow-up/follow-up/schema/views"
import { digestText } from "@/lib/follow-up/follow-up/templates/lists"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { addressWith, type SearchParams } from "../../directory/_components/frame"
import { LineTable } from "../_components/line-table"
import { PAPERS } from "../_components/wording"

export async function generateMetadata() {
  return { title: (await getTranslations("followUp"))("digest.title") }
}

/** What has become of all that one leader has asked for. */
export default async function DigestPage({ searchParams }: { searchParams: SearchParams }) {
  const digest = await digestFor(await requireActor(), ledgerView.parse(await searchParams).leader, clock.now())
  if (!digest) notFound()
  const t = await getTranslations("followUp")
  const { day, name, leaders, lines, reports } = digest
  const words = { t, locale: await currentLocale(), today: day }
  const newsOf = ({ id }: { id: string }): string => {
    const report = reports.get(id)
    return report ? `${dayText(report.day, words)} ${report.text}` : t("digest.noNews")
  }
  const print = <FileLink href={addressWith(PAPERS, { paper: "digest", leader: name })}>{t("export.print")}</FileLink>
  return (
    <>
      <PageHead
        title={t("digest.title")}
        lead={t("digest.lead", { days: DIGEST_DAYS })}
        actions={lines.length > 0 ? print : null}
      />
      {leaders.length > 0 ? (
        <div className="mb-3">
          <PageFilters>
            <SelectField name="leader" label={t("fields.asker")} defaultValue={name}>
              {optionsFor(leaders, (leader) => leader)}
            </SelectField>
          </PageFilters>
        </div>
      ) : null}
      <Panel title={name && t("digest.of", { name })} aside={digestText(digest, words)}>
        <LineTable lines={lines} today={day} empty={t("empty.digest")} newsOf={newsOf} />
      </Panel>
    </>
  )
}
