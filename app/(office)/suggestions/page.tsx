import { getLocale, getTranslations } from "next-intl/server"
import { PaperGaps } from "@/components/session/documents/paper-gaps"
import { WordLink } from "@/components/session/documents/word-link"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { Tabs } from "@/components/ui/tabs"
import { progressOfItems } from "@/lib/deputies/replies/queries/progress"
import { mayRunDesk } from "@/lib/deputies/suggestions/policy"
import { type DeskList, deskPage, intakeSources } from "@/lib/deputies/suggestions/queries/pages"
import { deskLineOf } from "@/lib/deputies/suggestions/rules/desk-steps"
import { lacksSigners } from "@/lib/deputies/suggestions/rules/lawful"
import { reviewGaps } from "@/lib/deputies/suggestions/rules/review-report"
import { fallsShort } from "@/lib/deputies/suggestions/rules/signers"
import {
  authorWords,
  countWords,
  numberWords,
  stateBadge,
  titleWords,
  unitWords,
  type Words,
} from "@/lib/deputies/suggestions/rules/words"
import { DESK_TABS, deskView } from "@/lib/deputies/suggestions/schema/inputs"
import type { Item } from "@/lib/deputies/suggestions/schema/item"
import { clauses } from "@/lib/kernel/listed"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { addressWith, NameLink, type SearchParams } from "../directory/_components/frame"
import { type DeskRow, DeskTable } from "./_components/desk-table"
import { IntakeChoice } from "./_components/intake-choice"
import { IntakeDialog } from "./_components/intake-dialog"
import { NotAtDesk } from "./_components/not-at-desk"
import { deleteIntakeAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("suggestions"))("title") }
}

function rowOf(item: Item, { rows, counts, numbers, progress }: DeskList, words: Words): DeskRow {
  const { t, locale } = words
  const count = counts.get(item.id)
  const mainNumber = numbers.get(item.mergedIntoId ?? "")
  const isMerged = item.mergedIntoId !== null || rows.some(({ mergedIntoId }) => mergedIntoId === item.id)
  const isShort = count !== undefined && fallsShort(count) && (item.state === "handedIn" || item.state === "accepted")
  const units = unitWords(item, words)
  const remarks = [
    count && countWords(count, words),
    item.proposal && t(`proposals.${item.proposal}`),
    item.wasMotion ? t("wasMotion") : "",
    mainNumber && t("mergedInto", { number: mainNumber }),
    item.state === "sentBack" || item.state === "withdrawn" ? item.reason : "",
    item.isOpen ? t("isOpen") : "",
  ]
  return {
    line: deskLineOf(item, { isMerged, isShort }),
    badge: stateBadge(item.state, progress?.get(item.id), words),
    number: numberWords(item, words),
    title: titleWords(item, words),
    author: authorWords(item, words),
    units: units && item.state !== "handedOver" ? t("unitsOfPart", { part: t("planned"), names: units }) : units,
    remark: clauses(remarks, locale),
  }
}

function ShortMotions({ list: { motions, counts }, words }: { list: DeskList; words: Words }) {
  return motions.map(({ id, text, state }) => {
    const count = counts.get(id)
    return count && fallsShort(count) && state !== "handedOver" ? (
      <div key={id} className="mb-3">
        <Callout
          tone="amber"
          title={
            <NameLink href={`/suggestions/items/${id}`}>{words.t("waiting.short", { title: text.title })}</NameLink>
          }
        >
          {countWords(count, words)}
        </Callout>
      </div>
    ) : null
  })
}

function Papers({ list: { intake, byState }, words: { t } }: { list: DeskList; words: Words }) {
  const paper = `/suggestions/paper?intake=${intake.id}&paper=`
  return (
    <>
      {intake.kind === "session" ? (
        <>
          <FileLink href={`${paper}report`}>{t("paper.report")}</FileLink>
          <WordLink href={`${paper}report`} />
        </>
      ) : null}
      {byState.has("accepted") || byState.has("handedOver") ? (
        <>
          <FileLink href={`${paper}catalogue`}>{t("paper.catalogue")}</FileLink>
          <FileLink href={`${paper}catalogue&format=xlsx`}>{t("paper.export")}</FileLink>
          <FileLink href={`${paper}sheets`}>{t("paper.sheets")}</FileLink>
          <WordLink href={`${paper}sheets`} of={t("paper.sheet.all")} />
        </>
      ) : null}
    </>
  )
}

/** What the committee's report lacks. */
function ReportGaps({
  list: { intake, motions, counts, byState, endedOn },
  words: { t },
}: {
  list: DeskList
  words: Words
}) {
  if (intake.kind !== "session" || byState.size === 0) return null
  return (
    <div className="mb-3 empty:hidden">
      <PaperGaps
        gaps={reviewGaps(intake, motions, counts, byState.get("handedIn") ?? 0, { t, now: clock.now(), endedOn })}
      />
    </div>
  )
}

export default async function SuggestionsPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const view = deskView.parse(await searchParams)
  const locale = await getLocale()
  const desk = await deskPage(actor, view, clock.now(), (intakeId) => progressOfItems({ intakeId }, locale))
  if (!desk) return <NotAtDesk />
  const t = await getTranslations("suggestions")
  const words = { t, locale }
  const { intakes, choices, list } = desk
  const dialog = {
    sources: await intakeSources(actor),
    zone: choices.zone,
    thisYear: Number(choices.today.slice(0, 4)),
  }
  const mayRun = mayRunDesk(actor)
  if (!list)
    return (
      <>
        <PageHead title={t("title")} />
        <Panel>
          <EmptyState title={t("desk.noIntake")} action={mayRun ? <IntakeDialog {...dialog} isFirst /> : null}>
            {t("desk.noIntakeBody")}
          </EmptyState>
        </Panel>
      </>
    )
  const { intake, byState } = list
  const time = (at: Date) => ({ time: dayAndTime(at, choices.zone, locale) })
  const total = [...byState.values()].reduce((sum, count) => sum + count, 0)
  const address = (state: string): string => addressWith("/suggestions", { intake: intake.id, state, q: view.q })
  const handed = (byState.get("handedOver") ?? 0) - list.closed
  const inTab = new Map([...byState, ["", total], ["handedOver", handed], ["closed", list.closed]])
  const tabs = DESK_TABS.filter((state) => state === "" || state === view.state || inTab.get(state)).map((state) => ({
    href: address(state),
    label: `${t(state === "" ? "desk.all" : state === "closed" ? "desk.closed" : `states.${state}`)} ${inTab.get(state) ?? 0}`,
    here: state === view.state,
  }))
  const lead = [
    intake.title,
    intake.motionDeadline
      ? t("own.deadline", time(intake.motionDeadline))
      : intake.kind === "session" && t("desk.noDeadline"),
    intake.closesAt && t("own.closesAt", time(intake.closesAt)),
  ]
  const actions = (
    <>
      <Papers list={list} words={words} />
      {byState.has("accepted") ? (
        <LinkButton href={`/suggestions/hand-over?intake=${intake.id}`}>{t("handOver.title")}</LinkButton>
      ) : null}
      <LinkButton href={`/suggestions/documents?intake=${intake.id}`}>{t("documents.title")}</LinkButton>
      <LinkButton tone="primary" href={`/suggestions/new?intake=${intake.id}`}>
        {t("desk.enter")}
      </LinkButton>
    </>
  )
  return (
    <>
      <PageHead title={t("title")} lead={lead.filter(Boolean).join(" · ")} actions={actions} />
      <ShortMotions list={list} words={words} />
      <ReportGaps list={list} words={words} />
      <div className="mb-3 flex flex-wrap items-end gap-2">
        {intakes.length > 1 ? (
          <IntakeChoice intakes={intakes.map(({ id, title }) => ({ id, name: title }))} chosen={intake.id} />
        ) : null}
        <IntakeDialog key={intake.id} {...dialog} intake={intake} />
        {mayRun ? <IntakeDialog {...dialog} /> : null}
        {mayRun && total === 0 ? (
          <FormDialog
            size="sm"
            label={t("intake.delete")}
            lead={t("intake.deleteLead")}
            submit={t("intake.delete")}
            action={deleteIntakeAction}
            fixed={{ intakeId: intake.id }}
          />
        ) : null}{" "}
      </div>
      {intake.kind === "session" && lacksSigners(intake) ? (
        <div className="mb-3">
          <Callout tone="amber" title={t("intake.fewSigners", { count: intake.signersNeeded })} />
        </div>
      ) : null}
      <Tabs label={t("columns.state")} tabs={tabs} />
      <DeskTable
        key={`${intake.id} ${view.state}`}
        rows={list.rows.map((item) => rowOf(item, list, words))}
        choices={choices}
        paged={{ found: list.total, page: list.page, pages: list.pages }}
      />
    </>
  )
}
