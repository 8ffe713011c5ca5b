import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { classNames } from "@/components/ui/class-names"
import { Callout } from "@/components/ui/panel"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeZone } from "@/lib/kernel/office-profile"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import { dayWords, resultWords } from "@/lib/veterans/rules/day-words"
import { nextStop, reportedWith, withDeeds } from "@/lib/veterans/rules/phone"
import { teamCarWords } from "@/lib/veterans/rules/team-car"
import { legsWithoutCar, stageOf, stageTallyOf } from "@/lib/veterans/rules/way"
import { FIGURES, type StopCard, type TeamView } from "@/lib/veterans/schema/phone"
import type { TeamDeed } from "@/lib/veterans/schema/round"
import { OfflineFrame } from "../frame"
import { useOffline } from "../use-offline"
import { StopPanel, standingWords } from "./stop-panel"

type RowProps = { card: StopCard; checkUp: boolean; unsent: boolean; onOpen: () => void }

function StopRow({ card, checkUp, unsent, onOpen }: RowProps) {
  const t = useTranslations("veterans")
  const { number, name, area, way } = card
  // Somebody who has been examined is not ticked off before they are home.
  const result = way && stageOf(way, card.result) === "examined" ? "" : card.result
  const isCarless = way !== undefined && legsWithoutCar(way, card.result).length > 0
  const tone = result === "notMet" || isCarless ? "text-amber" : result === "visited" ? "text-pine" : "text-ink-2"
  const mark = { "": number, visited: "✓", declined: "–", notMet: "▲" }[result]
  const words = [result === "" && area, standingWords(card, checkUp, t), isCarless && t("ride.open")]
    .filter(Boolean)
    .join(" · ")
  return (
    <li className="border-line border-t first:border-t-0">
      <button
        type="button"
        onClick={onOpen}
        className="flex min-h-12 w-full items-center gap-3 border-0 bg-transparent px-4 py-2 text-left text-ink"
      >
        <span aria-hidden={result !== ""} className={classNames("w-5 shrink-0", tone)}>
          {mark}
        </span>
        <span className="shrink-0 text-base">{name}</span>
        <span className={classNames("ml-auto min-w-0 text-right text-sm", tone)}>
          {unsent ? t("phone.unsent", { what: words }) : words}
        </span>
      </button>
    </li>
  )
}

/** The phone of a team's responsible person: the next stop, and below it all the others. */
export function TeamPage() {
  const t = useTranslations("veterans")
  const locale = useLocale()
  const offline = useOffline<TeamView, TeamDeed>()
  const [chosen, setChosen] = useState("")
  const { view } = offline
  const deeds = offline.pending.map(({ deed }) => deed)
  const stops = (view?.stops ?? []).map((card) => withDeeds(card, deeds))
  const checkUp = view?.checkUp ?? false
  const now = new Date(offline.now())
  const zone = view?.zone ?? officeZone()
  const today = dayOf(now, zone)
  const open = stops.filter(({ result }) => result === "")
  const current = stops.find(({ personId }) => personId === chosen) ?? nextStop(stops, today)
  const count = (result: StopCard["result"]): number => stops.filter((stop) => stop.result === result).length
  const counts = { visited: count("visited"), notMet: count("notMet"), declined: count("declined"), open: open.length }
  const ways = stops.flatMap(({ way, result }) => (way ? [{ way, result }] : []))
  const tally = stageTallyOf(ways)
  const stages = FIGURES.filter((stage) => tally[stage] > 0).map((stage) => `${t(`stages.${stage}`)} ${tally[stage]}`)
  const lead =
    ways.length > 0
      ? [t("paper.people", { count: stops.length }), ...stages].join(" · ")
      : t("phone.counts", { ...counts, all: stops.length, checkUp: String(checkUp) })
  const describe = (deed: TeamDeed): string => {
    const name = [...stops, ...(view?.calledOff ?? [])].find(({ personId }) => personId === deed.personId)?.name ?? ""
    if (deed.kind === "way")
      return `${name} ${deed.change === "longer" ? t("way.back", { time: deed.time }) : t(`way.${deed.change}`)}`
    return `${name} ${deed.kind === "wish" ? deed.text : resultWords(deed.result, checkUp, t)}`
  }
  const household = current ? reportedWith(current, stops, "visited") : []
  const record = async (deed: TeamDeed): Promise<void> => {
    await offline.record(deed)
    if (deed.kind === "mark" && current)
      for (const { personId, result: was } of reportedWith(current, stops, deed.result))
        await offline.record({ ...deed, personId, was })
    const isStep =
      deed.kind === "way" ? ["fetched", "home"].includes(deed.change) : deed.kind === "mark" && deed.result !== ""
    setChosen(isStep ? "" : deed.personId)
  }
  const show = (personId: string): void => {
    setChosen(personId)
    scrollTo(0, 0)
  }
  return (
    <OfflineFrame
      offline={offline}
      title={view ? `${view.title} · ${view.team}` : t("phone.title")}
      lead={view && !view.closed && lead}
      zone={view?.zone}
      describe={describe}
    >
      {view?.closed ? <Callout tone="pine" title={t("phone.closed")} /> : null}
      {current?.teamCar === undefined ? null : (
        <Callout title={`${dayWords(current.day, locale)} ${teamCarWords(current.teamCar, t)}`} />
      )}
      {view?.calledOff.map(({ personId, name, died }) => (
        <Callout key={personId} tone="amber" title={t("phone.calledOff", { name, died: String(died) })} />
      ))}
      {current ? (
        <StopPanel
          key={current.personId}
          card={current}
          household={household.map(({ name }) => name)}
          checkUp={checkUp}
          today={today}
          minuteNow={minuteOfDay(now, zone)}
          record={record}
        />
      ) : view && !view.closed ? (
        <Callout
          tone={stops.length > 0 ? "pine" : "blue"}
          title={t(stops.length > 0 ? "phone.allReported" : "phone.noStops")}
        />
      ) : null}
      {[
        ...groupedBy(
          stops.filter((stop) => stop !== current),
          ({ day }) => day,
        ),
      ].map(([day, ofDay]) => (
        <section key={day}>
          <h2 className="m-0 mb-1 font-normal text-ink-2 text-sm">{dayWords(day, locale)}</h2>
          <ul className="m-0 list-none rounded-lg border border-line bg-white p-0">
            {ofDay.map((card) => (
              <StopRow
                key={card.personId}
                card={card}
                checkUp={checkUp}
                unsent={deeds.some(({ personId }) => personId === card.personId)}
                onOpen={() => show(card.personId)}
              />
            ))}
          </ul>
        </section>
      ))}
    </OfflineFrame>
  )
}
