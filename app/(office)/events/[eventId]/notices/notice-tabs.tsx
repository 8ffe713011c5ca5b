import { getTranslations } from "next-intl/server"
import type { ComponentProps, ReactNode } from "react"
import { PageHead } from "@/components/ui/page-head"
import { Tabs } from "@/components/ui/tabs"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { maySendNotices } from "@/lib/core/notices/policy"
import { isInChina, officeProfile } from "@/lib/kernel/office-profile"
import { requireActor } from "@/lib/platform/auth"

const PAGES = {
  receipts: "",
  outlook: "/outlook",
  letters: "/letters",
  units: "/units",
  calls: "/calls",
  deliveries: "/deliveries",
  settings: "/settings",
}
type Page = keyof typeof PAGES

export type NoticePageProps = {
  params: Promise<{ eventId: string }>
  searchParams: Promise<Record<string, string | string[] | undefined>>
}

export const titleOfTab = (page: Page) => async () => ({ title: (await getTranslations("notices"))(`tabs.${page}`) })

/** The pages about notices that this user may open. */
export async function NoticeTabs({ access: { event, membership }, here }: { access: EventAccess; here: Page }) {
  const [actor, t] = await Promise.all([requireActor(), getTranslations("notices")])
  const isPublicOffice = isInChina() && officeProfile().organisation !== "other"
  const isShown = (page: Page): boolean => isPublicOffice || page === here || (page !== "letters" && page !== "units")
  const pages: Page[] = [
    "receipts",
    "outlook",
    "letters",
    ...(maySendNotices(actor, membership) ? (["units", "calls", "deliveries", "settings"] as const) : []),
  ]
  return (
    <Tabs
      label={t("title")}
      tabs={pages.filter(isShown).map((page) => ({
        href: `/events/${event.id}/notices${PAGES[page]}`,
        label: t(`tabs.${page}`),
        here: page === here,
      }))}
    />
  )
}

/** One of them, with its head. */
export async function NoticeTabPage({
  access,
  here,
  lead,
  actions,
  children,
}: ComponentProps<typeof NoticeTabs> & { lead: string; actions?: ReactNode; children: ReactNode }) {
  return (
    <>
      <PageHead title={(await titleOfTab(here)()).title} lead={lead} actions={actions} />
      <NoticeTabs access={access} here={here} />
      <div className="flex flex-col gap-4">{children}</div>
    </>
  )
}
