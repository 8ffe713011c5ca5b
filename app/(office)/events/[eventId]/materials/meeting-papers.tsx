import { getTranslations } from "next-intl/server"
import { Badge, type Tone } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { MaterialPageData } from "@/lib/day/materials/queries/materials"
import { isMissing, isReadable, materialStateOf, type Standing } from "@/lib/day/materials/rules/standing"
import { deadlineOf } from "@/lib/day/materials/rules/times"
import { labelOf, type MaterialWords, materialPath } from "@/lib/day/materials/rules/words"
import type { Material } from "@/lib/day/materials/schema"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAndTime } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { NextStep, SheetLinks, StateBadge } from "./parts"

function marksOf(material: Material, { lacking, outdated }: Standing, isLate: boolean, t: MaterialWords) {
  const missing = material.copies.filter(isMissing).length
  const marks: [isShown: boolean, Tone, string][] = [
    [isLate, "seal", t("marks.late")],
    [missing > 0, "amber", t("marks.missing", { count: missing })],
    [lacking.length > 0, "amber", t("marks.lacking", { count: lacking.length })],
    [outdated.length > 0, "amber", t("marks.outdated", { count: outdated.length })],
    [isReadable(material, clock.now()), "blue", t("marks.readable")],
  ]
  return marks
    .filter(([isShown]) => isShown)
    .map(([, tone, text]) => (
      <Badge key={text} mark tone={tone}>
        {text}
      </Badge>
    ))
}

/** The papers of one meeting in the order of its agenda, or those of the whole event. */
export async function MeetingPapers({ pageData, meeting }: { pageData: MaterialPageData; meeting?: MeetingPlan }) {
  const [t, locale] = await Promise.all([getTranslations("materials"), currentLocale()])
  const { event } = pageData
  const agenda = meeting?.agenda.map(({ title }) => title) ?? []
  const placeOf = ({ agendaItem }: Material): number =>
    agenda.includes(agendaItem) ? agenda.indexOf(agendaItem) : agenda.length
  const papers = pageData.materials
    .filter(({ meetingId }) => meetingId === (meeting?.id ?? null))
    .sort((a, b) => placeOf(a) - placeOf(b))
    .map((material) => ({ material, standing: materialStateOf(material, pageData) }))
  const timeOf = (minutes: number): string => dayAndTime(fromMinutes(minutes), event.zone, locale)
  const hasBags = papers.some(
    ({ material, standing }) => material.form !== "screen" && material.secrecy !== "secret" && standing.due.length > 0,
  )
  const hasOld = papers.some(({ standing }) => standing.outdated.length > 0)
  const title = meeting?.title ?? t("wholeEvent")
  const rows = papers.map(({ material, standing }) => {
    const deadline = deadlineOf(material, pageData)
    const isLate = material.state !== "handedOut" && deadline !== null && deadline < toMinutes(clock.now())
    const details = [
      material.agendaItem,
      material.author,
      material.secrecy === "secret" ? "" : t("versionOf", { number: material.version }),
      material.secrecy === "open" ? "" : t(`secrecies.${material.secrecy}`),
      material.form === "numbered" ? t("forms.numbered") : "",
    ]
    const cells = [
      <div key="name">
        <Link href={materialPath(material)} className="font-medium text-blue">
          {material.number}. {labelOf(material)}
        </Link>
        <div className="text-[13px] text-ink-2">{details.filter(Boolean).join(" · ")}</div>
      </div>,
      material.form === "screen"
        ? t("forms.screen")
        : t("countShort", { people: standing.due.length, reserve: standing.reserve, needed: standing.needed }),
      deadline === null ? "" : timeOf(deadline),
      <div key="state" className="flex flex-wrap items-center gap-1.5">
        <StateBadge material={material} />
        {marksOf(material, standing, isLate, t)}
        {pageData.mayEdit ? <NextStep material={material} about={labelOf(material)} /> : null}
      </div>,
    ]
    return { key: material.id, cells }
  })
  return (
    <Panel
      title={title}
      aside={meeting?.cancelled ? t("cancelled") : meeting?.from ? timeOf(meeting.from) : undefined}
      actions={
        <SheetLinks
          eventId={event.id}
          kinds={[
            ...(hasBags ? (["bags", "labels", "packing"] as const) : []),
            ...(hasOld ? (["replace"] as const) : []),
          ]}
          about={{ meeting: meeting?.id ?? "" }}
        />
      }
    >
      <List
        fixed
        label={t("papersOf", { title })}
        columns={[t("column.name"), t("column.needed"), t("column.deadline"), t("column.state")]}
        rows={rows}
      />
    </Panel>
  )
}
