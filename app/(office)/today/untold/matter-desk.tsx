import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import type { ButtonTone } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { groupTextOf, unitsOf } from "@/lib/workflows/by-hand/queries/texts"
import { loadTicks } from "@/lib/workflows/by-hand/queries/ticks"
import { peopleIn } from "@/lib/workflows/by-hand/rules/lines"
import { toldBesideGroup, toldByText } from "@/lib/workflows/by-hand/rules/settle"
import { staffText } from "@/lib/workflows/by-hand/rules/staff-text"
import { isFirstNotice, sayTo } from "@/lib/workflows/by-hand/rules/texts"
import type { HandLine, Matter, UnitOfMatter } from "@/lib/workflows/by-hand/schema"
import { noteNumbersShown } from "@/lib/workflows/by-hand/store/own-text"
import { SchedulePictures } from "../../events/[eventId]/print/schedule-pictures"
import { AddPhoneLink } from "./add-phone-link"
import { ParagraphDiffers } from "./paragraph-differs"
import { GroupButtons, matching, peopleAddressOf, SHOWN_PEOPLE, StaffButtons, titleOf } from "./parts"
import { OpenRow, PeopleList, UnitRow } from "./people"

/** So many people are shown within another page. */
const SHOWN_EMBEDDED = 10
const SUMMARY = "cursor-pointer px-4 py-2.5 text-blue"

type Props = {
  actor: Actor
  matter: Matter
  now: Date
  tone?: ButtonTone
  /** Only the matter's own page shows numbers and lists everybody. Others link to it. */
  page?: { search: string; isUnfolded: boolean }
  /** Lists only the people with these participation ids. A text for a group or unit stays whole, because it is posted once. */
  only?: ReadonlySet<string> | undefined
  callsFirst?: boolean | undefined
  /** Stands below the people. */
  children?: ReactNode
}

function Units({ round, units, title }: { round: string; units: readonly UnitOfMatter[]; title: string }): ReactNode {
  return units.length === 0 ? null : (
    <details className="border-line-2 border-t">
      <summary className={SUMMARY}>{title}</summary>
      <ul className="m-0 list-none p-0">
        {units.map((unit) => (
          <UnitRow key={unit.unit} round={round} unit={unit} />
        ))}
      </ul>
    </details>
  )
}

/** What waits in one matter: the text for the group, and beside it the people for whom that is not enough. */
export async function MatterDesk({
  actor,
  matter,
  now,
  tone,
  page,
  only,
  callsFirst,
  children,
}: Props): Promise<ReactNode> {
  const { round } = matter
  const isListed = ({ participationId }: HandLine): boolean => only?.has(participationId) ?? true
  const open = matter.open.filter(isListed)
  const [t, groupText, allUnits, ticks] = await Promise.all([
    getTranslations("byHand"),
    groupTextOf(matter),
    unitsOf(matter),
    loadTicks(matter),
  ])
  const isForOthers = only && groupText && toldByText(open, groupText.leftFor).length === 0
  const shared = isForOthers ? null : groupText
  const units = only ? allUnits.filter(({ covers }) => covers.some(isListed)) : allUnits
  const covered = new Set(shared?.covers.filter(isListed))
  const lines = matching(open, page?.search ?? "")
  const singles = lines.filter((line) => !covered.has(line))
  const others = lines.filter((line) => covered.has(line))
  const limit = page ? SHOWN_PEOPLE : SHOWN_EMBEDDED
  if (page) await noteNumbersShown(actor, matter, [...singles.slice(0, limit), ...others.slice(0, limit)], now)
  const ownTicks = ticks.filter(({ how }) => how !== "group")
  const rowOf = (line: HandLine): ReactNode => {
    const { participationId, messages } = line
    const left = shared && !toldBesideGroup(line, shared.leftFor).isWhole ? shared.leftFor(line) : []
    const say = covered.has(line)
      ? ""
      : [...new Set(left.map(({ text, besideGroup }) => besideGroup ?? text))].join("\n") ||
        sayTo(line, wordsFor(officeLocale(), "byHand"))
    const isPartlyTold = ownTicks.some(
      (tick) => tick.participationId === participationId && messages.some((own) => own.round === tick.round),
    )
    return (
      <OpenRow
        key={participationId}
        line={line}
        say={say}
        now={now}
        compact={!page}
        isBesideGroup={left.length > 0}
        isPartlyTold={isPartlyTold}
      />
    )
  }
  const access = open.some(({ groupName }) => groupName !== "") ? await eventFor(actor, matter.eventId) : null
  const isByDelegation = access !== null && assemblyOf(access.event) === "congress"
  const omitsPersonal =
    shared !== null && open.some(({ news }) => news?.opening?.forGroup && news.opening.hasPersonalPart)
  const way = t(units.length === 0 ? "oneByOne" : isByDelegation ? "byDelegation" : "byUnit")
  const byUnit = <Units {...{ round, units }} title={t(isByDelegation ? "byDelegation" : "byUnit")} />
  const columns = classNames("grid items-start gap-4", shared !== null && "lg:grid-cols-2")
  const link = page ? null : (
    <Link
      href={peopleAddressOf(round)}
      aria-label={`${t("oneByOne")} · ${titleOf(matter)}`}
      className="text-blue text-sm"
    >
      {t("oneByOne")}
    </Link>
  )
  return (
    <div className={callsFirst ? "flex flex-col-reverse gap-4" : columns}>
      {shared ? (
        <Panel
          title={t("forGroup")}
          aside={t("people", {
            count: peopleIn(toldByText(matter.open, shared.leftFor).map(({ line }) => line)) || peopleIn(open),
          })}
        >
          <div className="p-4">
            {isFirstNotice(matter) ? <ParagraphDiffers eventId={matter.eventId} /> : null}
            <GroupButtons matter={matter} shared={shared} tone={tone} showsText />
            <AddPhoneLink actor={actor} matter={matter} text={shared.text} />
          </div>
          {byUnit}
        </Panel>
      ) : null}
      <div className="flex min-w-0 flex-col gap-4">
        <Panel
          title={t(callsFirst ? "ringNow" : "besides")}
          aside={t("people", { count: peopleIn(singles) })}
          actions={link}
        >
          {omitsPersonal || covered.size === open.length ? (
            <p className="m-0 px-4 py-2.5 text-ink-2">
              {omitsPersonal ? t("personalLeft", { way }) : t("groupIsEnough")}
            </p>
          ) : null}
          <div className="flex flex-wrap gap-2 border-line-2 border-b px-4 py-2.5 empty:hidden">
            <StaffButtons matter={matter} staff={staffText(matter, wordsFor(officeLocale(), "byHand"))} />
          </div>
          {covered.size === open.length ? null : (
            <PeopleList count={singles.length}>{singles.slice(0, limit).map(rowOf)}</PeopleList>
          )}
          {shared ? null : byUnit}
          {page && others.length > 0 ? (
            <details open={page.isUnfolded} className="border-line-2 border-t">
              <summary className={SUMMARY}>{t("others", { count: peopleIn(others) })}</summary>
              <PeopleList count={others.length}>{others.slice(0, limit).map(rowOf)}</PeopleList>
            </details>
          ) : null}
        </Panel>
        {omitsPersonal && !page ? <SchedulePictures actor={actor} eventId={matter.eventId} withSlips /> : null}
        {children}
      </div>
    </div>
  )
}
