import { useTranslations } from "next-intl"
import type { ReactElement, ReactNode } from "react"
import { AwaitedNames } from "@/app/(office)/events/[eventId]/people/awaited-names"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import type { Overview } from "@/lib/workflows/readiness/queries/overview"
import type { Guide } from "@/lib/workflows/start/queries/guide"
import { JobRows } from "./job-rows"
import { MoreMenu } from "./more-menu"
import { TasksPanel } from "./tasks-panel"

/** `children`: what else needs attention. */
type Props = { guide: Guide; overview: Overview; daysLeft: number; children: ReactNode }

/** The overview of an ordinary event, for those who run it. */
export function ShortOverview({ guide, overview, daysLeft, children }: Props): ReactElement {
  const t = useTranslations("overview.jobs")
  const base = `/events/${guide.event.id}`
  return (
    <>
      <PageHead
        serif
        title={guide.event.title}
        lead={t("lead", { days: Math.max(0, daysLeft), problems: guide.blockers.length })}
        actions={
          <>
            <LinkButton href={`${base}/preview`}>{t("asParticipant")}</LinkButton>
            <MoreMenu base={base} />
          </>
        }
      />
      <div className="flex flex-col gap-4">
        <Panel>
          <JobRows guide={guide} overview={overview} />
        </Panel>
        {children}
        <div className="grid items-start gap-4 xl:auto-cols-fr xl:grid-flow-col">
          <TasksPanel overview={overview} />
          <AwaitedNames eventId={guide.event.id} />
        </div>
      </div>
    </>
  )
}
