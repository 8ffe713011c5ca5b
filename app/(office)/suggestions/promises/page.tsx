import { getLocale, getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { yearAtDesk } from "@/lib/deputies/replies/queries/pages"
import { promisesInYear } from "@/lib/deputies/replies/rules/figures"
import { isDisputed, isOverduePromise, keptOn } from "@/lib/deputies/replies/rules/state"
import {
  itemText,
  promiseDueText,
  promiseStateText,
  ratingText,
  sharedPromiseText,
} from "@/lib/deputies/replies/rules/words"
import { handlingPath } from "@/lib/deputies/replies/schema/handling"
import { handlingView } from "@/lib/deputies/replies/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { NameLink, type SearchParams } from "../../directory/_components/frame"
import { NotAtDesk } from "../_components/not-at-desk"
import { Aside, YearChoices, YearPapers } from "../handling/_components/parts"
import { PromiseActions } from "../handling/_components/promise-actions"

const PATH = "/suggestions/promises"

export async function generateMetadata() {
  return { title: (await getTranslations("replies"))("pages.promises") }
}

export default async function PromisesPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const input = handlingView.parse(await searchParams)
  const found = await yearAtDesk(actor, input.year, clock.now())
  if (!found) return <NotAtDesk />
  const { year, years, today, classes } = found
  const t = await getTranslations("replies")
  const words = { t, classes, locale: await getLocale() }
  const lines = promisesInYear(found.handlings, year, today)

  const rows = lines.map(({ handling, promise, alsoTo }) => {
    const { item, unitName } = handling
    const report = promise.reports.at(-1)
    return {
      key: promise.id,
      values: [undefined, undefined, promise.dueOn],
      cells: [
        <div key="promise">
          <span className="whitespace-pre-line break-words">{promise.text}</span>{" "}
          {item.year < year ? <Badge tone="blue">{t("promise.broughtFrom", { year: String(item.year) })}</Badge> : null}
          <Aside>
            <NameLink href={handlingPath(handling)}>{itemText(item, t)}</NameLink>
          </Aside>
          <Aside>{sharedPromiseText(alsoTo, words)}</Aside>
        </div>,
        unitName,
        promiseDueText(promise, words),
        report ? (
          <div key="report">
            <span className="line-clamp-3 break-words">{`${report.reportedOn} ${report.text}`}</span>
            <Aside>{ratingText(report, words)}</Aside>
          </div>
        ) : (
          t("promise.noReport")
        ),
        <Badge
          key="state"
          mark
          tone={keptOn(promise) ? "pine" : isOverduePromise(promise, today) || isDisputed(promise) ? "seal" : "neutral"}
        >
          {promiseStateText(promise, today, words)}
        </Badge>,
        <div key="actions" className="flex flex-wrap gap-1">
          <PromiseActions parts={found.handlings} handling={handling} promise={promise} today={today} />
        </div>,
      ],
    }
  })
  const columns = [
    t("promise.text"),
    t("unit"),
    t("promise.due"),
    t("promise.latest"),
    t("state"),
    { title: t("actions"), actions: true },
  ]
  return (
    <>
      <PageHead
        title={t("paper.promises", { year: String(year) })}
        lead={t("promise.lead")}
        actions={lines.length > 0 ? <YearPapers paper="promises" year={year} /> : null}
      />
      <YearChoices path={PATH} year={year} years={years} />
      <Panel>
        <List
          opensAt={{ page: input.page }}
          label={t("pages.promises")}
          columns={columns}
          rows={rows}
          empty={t("promise.none")}
        />
      </Panel>
    </>
  )
}
