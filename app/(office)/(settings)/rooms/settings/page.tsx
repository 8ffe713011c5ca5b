import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { AreasForm } from "@/components/core/office/areas-form"
import { OfficeForm } from "@/components/schedule/bookings/office-form"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Provisional } from "@/components/ui/provisional"
import { Tabs } from "@/components/ui/tabs"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { checkLines } from "@/lib/core/findings/rules/find"
import { mayEditOffice } from "@/lib/core/office/policy"
import { backupCopyFor } from "@/lib/core/office/queries/backup-copy"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { provisionalYears } from "@/lib/core/office/rules/working-day"
import { OPTIONAL_AREAS } from "@/lib/core/office/schema/areas"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { loadUpcomingWork } from "@/lib/workflows/by-hand/queries/upcoming"
import { checksInUse } from "@/lib/workflows/readiness/rules/registry"
import { BrandingPanel } from "../../../_branding/branding-panel"
import { BackupCopyReminder } from "../../../backup-copy"
import { BackupKeyReminder } from "../../../backup-key-reminder"
import { updateOfficeSettingsAction } from "../../../rooms/actions"
import { chooseAreasAction } from "./actions"
import { LinkAddressForm } from "./link-address-form"
import { SharingPanel } from "./sharing-panel"

/** The notice of the next year usually appears in its last two months. */
const DAYS_AHEAD = 70

const TOPICS = [
  "office",
  "branding",
  "areas",
  "sharing",
  "ownDays",
  "kindNames",
  "privacy",
  "severities",
  "phones",
] as const

export async function generateMetadata() {
  return { title: (await getTranslations("shell"))("nav.officeSettings") }
}

export default async function OfficeSettingsPage({ searchParams }: { searchParams: Promise<{ topic?: string }> }) {
  const actor = await requireActor()
  if (!mayEditOffice(actor)) notFound()
  const [settings, t] = await Promise.all([officeSettingsOf(), getTranslations("bookings")])
  const shell = await getTranslations("shell")
  const holidays = await getTranslations("holidays")
  const start = await getTranslations("start")
  const today = dayOf(clock.now(), settings.zone)
  const asked = (await searchParams).topic
  const topic = TOPICS.find((known) => known === asked) ?? "office"
  return (
    <>
      <PageHead
        title={shell("nav.officeSettings")}
        lead={t("office.lead")}
        actions={
          <>
            <LinkButton href="/today?guide">{start("office.title")}</LinkButton>
            <LinkButton href="/rooms/settings/holidays">{holidays("title")}</LinkButton>
          </>
        }
      />
      <BackupCopyReminder copy={await backupCopyFor(actor, clock.now())} />
      <BackupKeyReminder />
      <Tabs
        label={shell("topics")}
        tabs={TOPICS.map((key) => ({
          href: `/rooms/settings?topic=${key}`,
          label: t(`office.${key}`),
          here: key === topic,
        }))}
      />
      <Provisional years={provisionalYears(today, dayAfter(today, DAYS_AHEAD), settings.ownDays)} className="mb-3" />
      {topic === "sharing" ? (
        <SharingPanel actor={actor} />
      ) : topic === "branding" ? (
        <BrandingPanel actor={actor} eventId={null} title={settings.name} />
      ) : topic === "phones" ? (
        <LinkAddressForm settings={settings} current={await loadLinkAddress()} />
      ) : topic === "areas" ? (
        <AreasForm
          on={OPTIONAL_AREAS.filter((area) => !settings.areasOff.includes(area))}
          upcoming={await loadUpcomingWork(actor, clock.now())}
          save={chooseAreasAction}
          className="max-w-4xl"
        />
      ) : (
        <OfficeForm
          key={topic}
          topic={topic}
          settings={settings}
          checks={topic === "severities" ? checkLines(checksInUse(settings.areasOff, usualEventType())) : []}
          save={updateOfficeSettingsAction}
        />
      )}
    </>
  )
}
