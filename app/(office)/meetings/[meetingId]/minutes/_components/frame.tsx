import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { Tabs } from "@/components/ui/tabs"
import { mayWriteMinutes } from "@/lib/follow-up/minutes/policy"
import { type MinutesPageData, minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { minutesPath } from "@/lib/follow-up/minutes/schema/minutes"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"

const PAGES = { write: "", versions: "/versions", issue: "/issue" } as const
type Page = keyof typeof PAGES

export type MinutesPageProps = {
  params: Promise<{ meetingId: string }>
  searchParams: Promise<Record<string, string | string[] | undefined>>
}

export const titleOfPage = (page: Page) => async (): Promise<Metadata> => ({
  title: (await getTranslations("minutes"))(`tabs.${page}`),
})

/** The minutes that a page is about, and whether its reader may change them at this stage. */
export async function openPage({ params }: MinutesPageProps) {
  const [actor, { meetingId }] = await Promise.all([requireActor(), params])
  const pageData = (await minutesFor(actor, meetingId, clock.now())) ?? notFound()
  const mayWrite = mayWriteMinutes(actor, pageData.membership)
  return {
    actor,
    pageData,
    meetingId,
    mayWrite,
    editable: mayWrite && (pageData.stage === "draft" || pageData.stage === "submitted"),
  }
}

type Props = { pageData: MinutesPageData; page: Page; actions?: ReactNode; children: ReactNode }

export function MinutesFrame({ pageData: { meeting, stage, row, paper }, page, actions, children }: Props) {
  const t = useTranslations("minutes")
  const pages: Page[] = ["write", "versions", "issue"]
  return (
    <div className="max-w-5xl pb-16">
      <Link href={`/meetings/${meeting.id}`} className="mb-1 inline-block py-0.5 text-blue text-sm">
        {t("toMeeting")}
      </Link>
      <PageHead
        serif
        title={meeting.title}
        actions={actions}
        lead={
          <>
            <Badge
              mark
              tone={stage === "issued" ? "pine" : stage === "draft" || stage === "none" ? "neutral" : "amber"}
            >
              {t(`stages.${stage}`)}
            </Badge>{" "}
            {paper?.number}
          </>
        }
      />
      {row ? (
        <Tabs
          label={t("title")}
          tabs={pages.map((other) => ({
            href: minutesPath(meeting.id) + PAGES[other],
            label: t(`tabs.${other}`),
            here: other === page,
          }))}
        />
      ) : null}
      <div className="flex flex-col gap-4">
        {row?.returnedFor ? (
          <Callout tone="amber" title={t("stages.returned")}>
            {row.returnedFor}
          </Callout>
        ) : null}
        {children}
      </div>
    </div>
  )
}
