import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { TextAreaField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { listed } from "@/lib/kernel/listed"
import { dayIn, type Period, periodAround, treeOf } from "@/lib/workflows/year/rules/periods"
import { periodWords } from "@/lib/workflows/year/rules/words"
import { SPANS, YEAR_LIMITS } from "@/lib/workflows/year/schema"
import { saveYearPlanAction } from "../actions"
import { addressOf } from "./address"
import { LineList, type Shown } from "./line-list"
import { YearGrid } from "./year-grid"

type Props = Shown & { period: Period }

function PlanDialog({ pageData: { plan }, words: { t } }: Shown) {
  const { year, revision, intro, adoptedOn } = plan
  return (
    <FormDialog
      size="sm"
      label={t("editPlan")}
      submit={t("save")}
      action={saveYearPlanAction}
      fixed={{ year, revision }}
    >
      <TextAreaField name="intro" label={t("intro")} defaultValue={intro} maxLength={YEAR_LIMITS.intro} rows={6} />
      <DayField name="adoptedOn" label={t("adoptedOn")} hint={t("adoptedHint")} defaultValue={adoptedOn} />
    </FormDialog>
  )
}

export function YearView({ period, ...shown }: Props) {
  const { pageData, words } = shown
  const { t, locale } = words
  const { lines, plan, gaps, mayPlan, today } = pageData
  if (lines.length === 0 && plan.intro === "")
    return (
      <Panel>
        <EmptyState
          title={t("none")}
          action={
            mayPlan ? (
              <LinkButton tone="primary" href={`/year/propose?day=${period.from}`}>
                {t("propose")}
              </LinkButton>
            ) : null
          }
        >
          {t("noneBody")}
        </EmptyState>
      </Panel>
    )
  const tree = treeOf(period, lines, "month")
  const warned = lines.filter(({ warnings }) => warnings.length > 0)
  const monthWords = (month: number): string => periodWords(periodAround("month", dayIn(plan.year, month)), words)
  return (
    <>
      {gaps.map(({ name, months }) => (
        <Callout
          key={name}
          tone="amber"
          title={t("warnings.noMeeting", {
            body: name,
            months: listed(
              months.map((month) => `${monthWords(month)}–${monthWords(month + 1)}`),
              locale,
            ),
          })}
        />
      ))}
      {warned.length > 0 ? (
        <Panel title={t("attention")}>
          <LineList lines={warned} {...shown} />
        </Panel>
      ) : null}
      <Panel title={t("overview")}>
        <YearGrid branch={tree} today={today} words={words} />
      </Panel>
      <Panel title={t("points")} actions={mayPlan ? <PlanDialog {...shown} /> : null}>
        {plan.intro ? <p className="m-0 whitespace-pre-line border-line-2 border-b px-4 py-2.5">{plan.intro}</p> : null}
        {tree.own.length === 0 ? <p className="m-0 px-4 py-3 text-ink-2">{t("noPoints")}</p> : null}
        {tree.own.map((point) => (
          <div key={point.id} className="border-line-2 border-b last:border-b-0">
            <LineList lines={[point]} {...shown} />
            <div className="ml-6 border-line border-l">
              <LineList
                lines={lines
                  .filter(({ parentId }) => parentId === point.id)
                  .sort((a, b) => a.shownDay.localeCompare(b.shownDay))}
                {...shown}
              />
            </div>
          </div>
        ))}
      </Panel>
    </>
  )
}

/** A quarter, a month or a week: its own lines, then those of its parts, and last what is planned for the periods around it. */
export function PeriodView({ period, ...shown }: Props) {
  const { pageData, words } = shown
  const { t } = words
  const depth = SPANS.indexOf(period.span)
  const { own, parts } = treeOf(period, pageData.lines, SPANS[depth + 1] ?? "day")
  const around = SPANS.slice(1, depth)
    .reverse()
    .map((span) => treeOf(periodAround(span, period.from), pageData.lines, "week"))
  const section = (part: Period, lines: typeof own) =>
    lines.length === 0 ? null : (
      <Panel
        key={`${part.span} ${part.from}`}
        title={
          part.span === "day" || part === period ? (
            periodWords(part, words)
          ) : (
            <Link href={addressOf(part)} className="text-blue underline">
              {periodWords(part, words)}
            </Link>
          )
        }
      >
        <LineList lines={lines} {...shown} />
      </Panel>
    )
  const isEmpty = own.length === 0 && parts.every((part) => part.own.length === 0)
  return (
    <>
      {isEmpty ? (
        <Panel>
          <EmptyState title={t("nothingPlanned")} />
        </Panel>
      ) : null}
      {section(period, own)}
      {parts.map((part) => section(part.period, part.own))}
      {around.map((branch) => section(branch.period, branch.own))}
    </>
  )
}
