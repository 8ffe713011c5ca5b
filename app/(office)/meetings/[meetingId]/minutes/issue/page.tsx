import { redirect } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { ScanBox } from "@/app/(office)/_scans/scan-box"
import { UndoSending } from "@/app/(office)/events/[eventId]/notices/undo-sending"
import { PaperGaps } from "@/components/session/documents/paper-gaps"
import { WordLink } from "@/components/session/documents/word-link"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { Callout, Panel } from "@/components/ui/panel"
import { checkerChoices } from "@/lib/core/events/queries/checkers"
import { supervisorsFor } from "@/lib/follow-up/follow-up/queries/items"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"
import { mayWriteMinutes } from "@/lib/follow-up/minutes/policy"
import { paperGapsOf } from "@/lib/follow-up/minutes/queries/gaps"
import { itemsBehind } from "@/lib/follow-up/minutes/queries/items-behind"
import { itemsOfOpinions, opinionsOf } from "@/lib/follow-up/minutes/queries/opinions"
import { gapsOf } from "@/lib/follow-up/minutes/rules/gaps"
import { minutesFilePath, minutesPath } from "@/lib/follow-up/minutes/schema/minutes"
import { paperOfMinutes } from "@/lib/follow-up/minutes/store/files"
import { colonOf, listed } from "@/lib/kernel/listed"
import { officialDay } from "@/lib/kernel/official/dates"
import { messageOfData } from "@/lib/kernel/sentence"
import { momentLabel } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import type { LetterPaper, MinutesPaper } from "@/lib/session/letters/schema/paper"
import { letterVersion } from "@/lib/session/letters/schema/scan"
import { MinutesFrame, type MinutesPageProps, openPage, titleOfPage } from "../_components/frame"
import { HeadDialog } from "../_components/head-panel"
import { scanMinutesAction } from "../actions"
import { Comparison } from "../versions/comparison"
import { Opinions } from "./opinions"
import { Steps } from "./steps"

export const generateMetadata = titleOfPage("issue")

function TextTable({ table: { columns, rows } }: { table: NonNullable<MinutesPaper["body"][number]["table"]> }) {
  const headers = columns.map(({ header }) => header)
  const line = (Cell: "th" | "td", cells: readonly string[], key?: number) => (
    <tr key={key}>
      {[...cells.entries()].map(([at, cell]) => (
        <Cell key={at} className="border border-line px-2 py-1">
          {cell}
        </Cell>
      ))}
    </tr>
  )
  return (
    <table className="my-2 w-full border-collapse text-base leading-normal">
      {headers.some(Boolean) ? <thead>{line("th", headers)}</thead> : null}
      <tbody>{rows.map((cells, at) => line("td", cells, at))}</tbody>
    </table>
  )
}

/** The words of the paper, in their order. The PDF has their layout. */
function PaperText({ paper }: { paper: LetterPaper }) {
  if (paper.format !== "minutes") return null
  return (
    <article lang="zh-CN" className="mx-auto max-w-2xl break-words font-serif text-lg leading-loose">
      <p className="m-0 text-center font-bold text-3xl text-seal">{paper.mark}</p>
      <p className="mt-3 mb-6 border-seal border-b-2 text-center">{paper.number}</p>
      <p className="mb-4 whitespace-pre-line text-center font-bold text-xl">{paper.title.join("\n")}</p>
      {[...paper.body.entries()].map(([at, { level, text, table }]) =>
        table ? (
          <TextTable key={at} table={table} />
        ) : (
          <p key={at} className={level > 0 ? "m-0 indent-[2em] font-sans font-semibold" : "m-0 indent-[2em]"}>
            {text}
          </p>
        ),
      )}
      <div className="mt-6">
        {paper.lists.map(({ label, text }) => (
          <p key={label} className="m-0 flex">
            <span className="whitespace-nowrap font-sans font-semibold">{label + colonOf("zh-CN")}</span>
            <span className="min-w-0">{text}</span>
          </p>
        ))}
      </div>
    </article>
  )
}

export default async function IssuePage(props: MinutesPageProps) {
  const [{ actor, pageData, meetingId, editable }, t, letters, refusals, locale] = await Promise.all([
    openPage(props),
    getTranslations("minutes"),
    getTranslations("letters"),
    getTranslations("refusals"),
    getLocale(),
  ])
  const { row, stage, event, isStale, issued, differences } = pageData
  const path = minutesPath(meetingId)
  if (!row) redirect(path)
  const gaps = stage === "issued" ? [] : gapsOf(pageData.written)
  const paperGaps = stage === "issued" ? { toSign: [], toSend: [] } : paperGapsOf(pageData)
  const opinions = await opinionsOf(pageData)
  const signed =
    row.letter?.signedAt &&
    letters("signedBy", { name: row.letter.signedBy, time: momentLabel(row.letter.signedAt, event.zone, locale) })
  const file = (kind: string, label: string) => (
    <FileLink size="sm" href={minutesFilePath(meetingId, { file: kind })}>
      {label}
    </FileLink>
  )
  return (
    <MinutesFrame pageData={pageData} page="issue">
      {stage === "issued" && !issued ? <UndoSending eventId={event.id} /> : null}
      {gaps.length > 0 ? (
        <Callout
          tone="amber"
          title={t("issue.gaps")}
          action={
            editable && gaps.some(({ code }) => code !== "letter_lacks") ? (
              <LinkButton size="sm" href={path}>
                {t("issue.mend")}
              </LinkButton>
            ) : null
          }
        >
          <ul className="m-0 list-disc pl-5">
            {[...new Set(gaps.map((gap) => messageOfData(refusals, gap.code, gap)))].map((sentence) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        </Callout>
      ) : null}
      {(await itemsBehind(actor, pageData)).map(({ itemId, text, supervisor, unit, due, lacking }) => (
        <Callout
          key={itemId}
          tone="amber"
          title={t(unit || due ? "correction.behind" : "correction.lacking", {
            text,
            supervisor,
            what: listed([unit, due && officialDay(due, locale), ...lacking].filter(Boolean), locale),
          })}
          action={
            <LinkButton size="sm" href={itemPath(itemId)}>
              {t("correction.toItem")}
            </LinkButton>
          }
        />
      ))}
      <PaperGaps gaps={paperGaps.toSign} />
      {isStale ? <Callout tone="amber" title={refusals("minutes_stale")} /> : null}
      {pageData.needsCorrection ? <Callout tone="amber" title={t("correction.needed")} /> : null}
      <Panel padded title={t("issue.title")} aside={signed}>
        <p className="mt-0 mb-3 text-ink-2">{issued ? t("correction.next", { stage }) : t(`issue.next.${stage}`)}</p>
        <Steps
          actor={actor}
          pageData={pageData}
          isComplete={gaps.length === 0}
          gaps={paperGaps}
          signers={editable ? await checkerChoices(actor, event.id, undefined, row.authorIds) : []}
        />
      </Panel>
      {issued ? (
        <Panel padded title={t("correction.differences")} aside={t("versions.legend")}>
          {differences.length === 0 ? refusals("minutes_unchanged") : null}
          <Comparison blocks={differences.map(({ pieces }) => ({ kind: "text", pieces }))} />
        </Panel>
      ) : null}
      <Panel
        padded
        title={t("onPage.minutes")}
        actions={
          <>
            {editable ? <HeadDialog pageData={pageData} /> : null}
            {file("pdf", "PDF")}
            {file("docx", letters("docx"))}
            {file("record", t("issue.record"))}
            <WordLink size="sm" href={minutesFilePath(meetingId, { file: "record" })} of={t("issue.record")} />
            {row.corrects ? file("corrected", t("issue.corrected")) : null}
          </>
        }
      >
        {row.letter && !isStale ? (
          <ScanBox
            signed={letterVersion(row.letter)}
            textHref={`${path}/file?file=text`}
            mayChange={mayWriteMinutes(actor, pageData.membership)}
            action={scanMinutesAction}
            fixed={{ eventId: event.id }}
          />
        ) : null}
        <PaperText paper={paperOfMinutes(pageData, clock.now())} />
      </Panel>
      <Opinions
        actor={actor}
        pageData={pageData}
        opinions={opinions}
        supervisors={await supervisorsFor(actor)}
        items={await itemsOfOpinions(opinions)}
      />
    </MinutesFrame>
  )
}
