import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { noLinksNote } from "@/app/(office)/no-links-note"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { PageFilters } from "@/components/ui/list/filters"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { groupTextOf, unitsOf } from "@/lib/workflows/by-hand/queries/texts"
import { isKnown, isLapsed, isWaiting } from "@/lib/workflows/by-hand/rules/lines"
import { sayTo } from "@/lib/workflows/by-hand/rules/texts"
import type { HandLine, Matter } from "@/lib/workflows/by-hand/schema"
import { noteNumbersShown } from "@/lib/workflows/by-hand/store/own-text"
import { SchedulePictures } from "../../events/[eventId]/print/schedule-pictures"
import { untickLinesAction } from "./actions"
import { Colleagues } from "./colleagues"
import { GroupButtons, ROW, titleOf } from "./parts"
import { OpenRow, RecordRow, UnitRow } from "./people"

/** So many people are shown in each part. The search finds the others. */
const SHOWN = 50

type Props = { actor: Actor; matter: Matter; search: string; now: Date }

/** One round: the text for a group, the people who do not know yet, their units, and the record. */
export async function MatterPage({ actor, matter, search, now }: Props): Promise<ReactNode> {
  const { round, open, rest } = matter
  const found = <T extends HandMessage>(all: readonly T[]): T[] =>
    all.filter(({ name, unit, groupName }) => `${name} ${unit} ${groupName}`.includes(search.trim()))
  const lines = found(open)
  const record = found(rest).sort((a, b) => Number(b.knownAt) - Number(a.knownAt))
  const [t, shared, units] = await Promise.all([getTranslations("byHand"), groupTextOf(matter), unitsOf(matter)])
  await noteNumbersShown(actor, matter, lines.slice(0, SHOWN), now)
  const inGroup = new Set(shared?.covers)
  const say = (line: HandLine): string => (inGroup.has(line) ? "" : sayTo(line, wordsFor(officeLocale(), "byHand")))
  const more = (count: number): ReactNode =>
    count > SHOWN ? <li className={`${ROW} text-ink-2`}>{t("more", { count: count - SHOWN })}</li> : null
  const known = rest.filter(isKnown).length
  const isReplaced = open.length === 0 && rest.some(isWaiting)
  const inGroupTicked = rest.filter(({ how }) => how === "group").length
  return (
    <>
      <PageHead
        title={isReplaced ? t("newer") : t("left", { count: open.length, lapsed: rest.filter(isLapsed).length })}
        lead={`${titleOf(matter)} · ${t("ofAll", { count: open.length + rest.length, known })}`}
        actions={
          <LinkButton tone={isReplaced ? "primary" : "plain"} href="/today/untold">
            {t("back")}
          </LinkButton>
        }
      />
      <div className="flex max-w-5xl flex-col gap-4">
        {shared ? (
          <Panel padded title={t("forGroup")}>
            <p className="mt-0 mb-3 whitespace-pre-line break-words">{shared.text}</p>
            <div className="grid gap-2 sm:flex">
              <GroupButtons matter={matter} shared={shared} />
            </div>
            {open[0]?.subject === "plan" ? (
              <div className="mt-3 empty:hidden">
                <SchedulePictures actor={actor} eventId={matter.eventId} />
              </div>
            ) : null}
          </Panel>
        ) : null}
        {open.length + rest.length > SHOWN ? (
          <PageFilters>
            <TextField name="search" type="search" label={t("search")} defaultValue={search} />
          </PageFilters>
        ) : null}
        {lines.length > 0 ? (
          <Panel title={t("oneByOne")}>
            <ul className="m-0 list-none p-0">
              {lines.slice(0, SHOWN).map((line) => (
                <OpenRow key={line.key} line={line} say={say(line)} now={now} />
              ))}
              {more(lines.length)}
            </ul>
          </Panel>
        ) : null}
        {lines.length > 0 ? await noLinksNote() : null}
        {units.length > 0 ? (
          <Panel title={t("byUnit")}>
            <ul className="m-0 list-none p-0">
              {units.map((unit) => (
                <UnitRow key={unit.unit} round={round} unit={unit} />
              ))}
            </ul>
          </Panel>
        ) : null}
        {open.length > 0 ? <Colleagues actor={actor} eventId={matter.eventId} /> : null}
        {record.length > 0 ? (
          <Panel
            title={t("record")}
            actions={
              inGroupTicked > 1 && (
                <ActionButton
                  size="sm"
                  label={t("undoGroup", { count: inGroupTicked })}
                  action={untickLinesAction}
                  input={{ round }}
                />
              )
            }
          >
            <ul className="m-0 list-none p-0">
              {record.slice(0, SHOWN).map((message) => (
                <RecordRow key={message.key} message={message} />
              ))}
              {more(record.length)}
            </ul>
          </Panel>
        ) : null}
      </div>
    </>
  )
}
