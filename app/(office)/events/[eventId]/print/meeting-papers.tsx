import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { dinnerPapersOf, type PaperKind, papersOf } from "@/components/session/documents/paper-options"
import { PaperRow } from "@/components/session/documents/paper-row"
import { Panel } from "@/components/ui/panel"
import type { PrintPageData } from "@/lib/session/documents/queries/page-data"
import type { PrintSheet } from "@/lib/session/documents/queries/print-sheet"
import { CateringRow } from "./catering-row"

type Props = { pageData: PrintPageData; sheet: PrintSheet; version: string }

/** The papers of the chosen meeting. A dinner's set has the first panel to itself. */
export async function MeetingPapers({ pageData, sheet, version }: Props): Promise<ReactNode> {
  const t = await getTranslations("documents")
  const { meeting, seated, onStage, assembly, ways, dinner } = sheet
  const eventId = pageData.event.id
  const rows = (papers: readonly PaperKind[]): ReactNode =>
    papers.map((paper) => (
      <PaperRow
        key={`${paper.kind} ${version} ${meeting.id}`}
        eventId={eventId}
        version={version}
        paper={paper}
        sheet={{ meeting, seated, onStage, assembly, ways, dinner }}
      />
    ))
  const offersCatering = pageData.offersCateringList && meeting.expected > 0
  return (
    <>
      <Panel title={meeting.title} aside={seated > 0 ? t("desk.seated", { seated }) : t("desk.notSeated")}>
        <ul className="m-0 list-none p-0">
          {rows(dinner ? dinnerPapersOf(sheet, pageData.offersMarks, t) : papersOf(sheet, t))}
          {offersCatering ? <CateringRow eventId={eventId} meeting={meeting.id} version={version} /> : null}
        </ul>
      </Panel>
      {dinner ? (
        <Panel title={t("dinner.others", { meeting: meeting.title })}>
          <ul className="m-0 list-none p-0">{rows(papersOf(sheet, t))}</ul>
        </Panel>
      ) : null}
    </>
  )
}
