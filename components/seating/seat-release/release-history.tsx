import { getLocale, getTranslations } from "next-intl/server"
import { Badge, type Tone } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { EmptyState, Panel } from "@/components/ui/panel"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"
import type { ReleaseStatus } from "@/lib/seating/schema/release"
import type { ReleasePageData } from "@/lib/session/documents/queries/release-page-data"
import { type SeatState, stateText } from "@/lib/session/documents/schema/states"
import { stateWords } from "./state-words"

const TONES: Record<ReleaseStatus, Tone> = {
  SUBMITTED: "amber",
  CHECKED: "blue",
  APPROVED: "pine",
  RETURNED: "seal",
  WITHDRAWN: "neutral",
}
const COLUMNS = ["number", "status", "author", "checker", "approver", "note"] as const

/** The history of releases: who submitted, checked and approved them. Any two states can be compared. */
export async function ReleaseHistory({ pageData }: { pageData: ReleasePageData }) {
  const t = await getTranslations("releases")
  const locale = (await getLocale()) as Locale
  const when = (at: Date | null): string => (at ? momentLabel(at, pageData.event.zone, locale) : "")
  const who = (name: string | null, at: Date | null) => (
    <>
      {name} <span className="whitespace-nowrap text-ink-2 tabular-nums">{when(at)}</span>
    </>
  )
  return (
    <Panel title={t("history.title")} actions={<CompareForm pageData={pageData} />}>
      {pageData.heads.length === 0 ? (
        <EmptyState title={t("history.none")} />
      ) : (
        <List
          label={t("history.title")}
          columns={COLUMNS.map((column) => ({ title: t(`history.${column}`), className: "break-words" }))}
          rows={pageData.heads.map((head) => ({
            key: head.id,
            cells: [
              <span key="number" className="whitespace-nowrap font-medium">
                {t("number", { number: head.number })}
              </span>,
              <Badge key="status" tone={TONES[head.status]} mark>
                {t(`status.${head.status}`)}
              </Badge>,
              who(head.authorName, head.submittedAt),
              who(head.checkerName, head.checkedAt),
              who(head.approverName, head.approvedAt),
              head.returnReason ?? head.note,
            ],
          }))}
        />
      )}
    </Panel>
  )
}

async function CompareForm({ pageData }: { pageData: ReleasePageData }) {
  const t = await getTranslations("releases")
  const states: SeatState[] = [
    { kind: "now" },
    ...pageData.heads.map(({ number }): SeatState => ({ kind: "release", number })),
    ...pageData.versions.map((number): SeatState => ({ kind: "version", number })),
  ]
  if (states.length < 2) return null
  const options = states.map((state) => (
    <option key={stateText(state)} value={stateText(state)}>
      {stateWords(t, state)}
    </option>
  ))
  const { from, to } = pageData.comparison
  const second = states[1] ?? { kind: "now" }
  return (
    <form method="get" className="no-print flex flex-wrap items-center gap-2">
      <SelectField name="from" label={t("changes.from")} hideLabel defaultValue={stateText(from ?? second)}>
        {options}
      </SelectField>
      <span aria-hidden="true">→</span>
      <SelectField name="to" label={t("changes.to")} hideLabel defaultValue={stateText(to)}>
        {options}
      </SelectField>
      <Button type="submit" size="sm">
        {t("changes.compare")}
      </Button>
    </form>
  )
}
