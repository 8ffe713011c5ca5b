import { notFound } from "next/navigation"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { TALLY_COLUMNS, tallyByGroup } from "@/lib/core/notices/rules/tally"
import { leaveWords, sinceWords } from "@/lib/core/presence/rules/leave-words"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { unitMembersOf } from "@/lib/session/unit-receipts/queries/units"
import { REPLY_NEEDS, replyText } from "@/lib/session/unit-receipts/rules/replies"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import { outlookFor } from "@/lib/workflows/readiness/queries/outlook"
import type { NoticePageProps } from "../notice-tabs"
import { NoticeTabPage, titleOfTab } from "../notice-tabs"
export const generateMetadata = titleOfTab("outlook")

export default async function OutlookPage({ params }: NoticePageProps) {
  const [actor, { eventId }, locale] = await Promise.all([requireActor(), params, currentLocale()])
  const pageData = (await outlookFor(actor, eventId, clock.now())) ?? notFound()
  const members = await unitMembersOf(eventId)
  const t = wordsFor(locale, "unitReceipts")
  const notices = wordsFor(locale, "notices")
  const { zone } = pageData.event
  const counted = (by: "category" | "unit", nameOf: (member: UnitMember) => string) => {
    const tallies = tallyByGroup(
      members.map((member) => ({ groupId: nameOf(member), standing: member.standing })),
    ).sort((a, b) => b.open - a.open)
    return (
      <Panel title={t(`by.${by}`)}>
        <List
          label={t(`by.${by}`)}
          columns={[t(by), ...TALLY_COLUMNS.map((column) => t(`totals.${column}`))]}
          rows={tallies.map((tally) => ({
            key: tally.groupId ?? "",
            cells: [tally.groupId, ...TALLY_COLUMNS.map((column) => tally[column])],
          }))}
        />
      </Panel>
    )
  }
  return (
    <NoticeTabPage access={pageData} here="outlook" lead={t("outlookLead")}>
      <Panel title={t("forecast")}>
        <List
          fixed
          label={t("forecast")}
          empty={t("noForecast")}
          columns={[t("meeting"), t("due"), t("needed"), t("expected"), t("verdict")]}
          rows={pageData.forecasts.map(({ id, title, due, needed, least, most }) => {
            const tone = least >= needed ? "pine" : most >= needed ? "amber" : "seal"
            return {
              key: id,
              cells: [
                title,
                due,
                needed,
                t("between", { least, most }),
                <Badge key="verdict" mark tone={tone}>
                  {t(`verdicts.${tone}`, { count: needed - (tone === "seal" ? most : least) })}
                </Badge>,
              ],
            }
          })}
        />
      </Panel>
      <Panel title={t("sinceYesterday")} aside={t("confirmed", { count: pageData.confirmed })}>
        <List
          label={t("sinceYesterday")}
          empty={t("noChanges")}
          columns={[t("at"), t("fields.name"), t("part"), t("standing"), t("toDo"), t("ordered")]}
          rows={pageData.changes.map(({ id, at, name, part, beginsAt, title, standing, seatsHeld, ordered }) => ({
            key: id,
            values: [at.getTime()],
            cells: [
              dayAndTime(at, zone, locale),
              name,
              part
                ? leaveWords(part, title, notices, zone, locale)
                : (sinceWords(beginsAt, notices, zone, locale) ?? t("wholeEvent")),
              standing === "withdrawn" ? t("withdrawn") : notices(`standing.${standing}`),
              seatsHeld > 0 && (
                <Link key="seats" href={`/events/${eventId}/seating`} className="text-seal">
                  {t("seatsHeld", { count: seatsHeld })}
                </Link>
              ),
              ordered && replyText(ordered, t, REPLY_NEEDS),
            ],
          }))}
        />
      </Panel>
      {counted("category", ({ category }) => wordsFor(locale, "people")(`category.${category}`))}
      {counted("unit", ({ units }) => units.at(-1) ?? "—")}
    </NoticeTabPage>
  )
}
