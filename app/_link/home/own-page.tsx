import { OwnHead } from "@/components/session/itinerary/own-head"
import { receiptByToken } from "@/lib/core/accounts/store/receipt-links"
import { isOfCongress } from "@/lib/core/events/rules/assembly"
import { isVisit } from "@/lib/core/events/schema"
import { isDeputy } from "@/lib/deputies/deputy-record/queries/deputies"
import { clock } from "@/lib/platform/clock"
import { holderAt } from "@/lib/workflows/personal-page/store"
import { seeOther } from "../answer-form"
import { gonePage, htmlPage } from "../document"
import { ResultNote } from "../parts"
import { TabBar, tabsBelow, tabsOf } from "../tabs"
import { currentTextSize } from "../text-size"
import { ownWords, resultIn } from "../words"
import { type Home, homeOf } from "./data"
import { firstTab } from "./first-tab"
import { leavePage } from "./leave-page"
import { CardList, ownTab, papersOf } from "./own-tab"
import { scheduleTab } from "./schedule-tab"
import { homeBehind } from "./way-home"

async function isCalledDeputy({ events, standing }: Home): Promise<boolean> {
  if (events.some(({ part }) => part.category === "DEPUTY" && isOfCongress(part.event))) return true
  return typeof standing?.personId === "string" && isDeputy({ id: standing.personId })
}

/** The home of a personal or a standing link, or the tab of it that `?tab=` names. Works without scripts. */
export async function ownPage(address: string, search: URLSearchParams): Promise<Response> {
  const now = clock.now()
  if (address.startsWith("/p/")) {
    if (search.get("leave")) return leavePage(address.slice("/p/".length), search)
    const standing = await homeBehind(address, search, now)
    if (standing) return seeOther(standing)
  }
  const tab = (["schedule", "papers", "own"] as const).find((name) => name === search.get("tab")) ?? "home"
  const eventId = (tab === "schedule" && address.startsWith("/s/") && search.get("event")) || undefined
  const holder = await holderAt(address, now, eventId)
  if (!holder && address.startsWith("/p/") && (await receiptByToken(address.slice("/p/".length))))
    return seeOther(`${address}/unit`)
  if (!holder || (eventId && holder.places.length === 0)) return gonePage()
  if (holder.isPlaceholder) return seeOther(`${address}/unit`)
  if (!holder.standing && holder.places.length === 0) return seeOther(`${address}/tasks`)
  const [words, size] = await Promise.all([ownWords(), currentTextSize()])
  const { t, locale } = words
  const seen = new URLSearchParams(eventId ? { tab, event: eventId } : { tab })
  const home = await homeOf(holder, locale, now)
  const papers = papersOf(home)
  const contents = {
    home: () => firstTab(home, words, size),
    schedule: () => scheduleTab(home, words, eventId !== undefined),
    papers: () => <CardList address="" cards={papers} />,
    own: () => ownTab(home, words),
  }
  const [content, tabs, isOfDeputy] = await Promise.all([
    contents[tab](),
    eventId
      ? tabsBelow(address)
      : tabsOf(
          holder,
          papers.map(({ path = "" }) => path),
        ),
    isCalledDeputy(home),
  ])
  const name = isOfDeputy ? t("deputy", { name: home.name }) : home.name
  const about = home.standing ? home.name : home.events[0]?.part.event.shortTitle
  // The guests of a visit have no other address.
  const isPartial =
    !home.standing && (tab === "home" || tab === "schedule") && !home.events.some(({ part }) => isVisit(part.event))
  return htmlPage(
    { title: `${t(tab === "home" ? "title" : `tabs.${tab}`)} · ${about}`, home: address },
    <div className="flex flex-col gap-3 px-4 pt-3" data-seen={`${seen}`}>
      <OwnHead {...{ words, address, name, size, now }} zone={home.zone} />
      <ResultNote {...resultIn(search, words)} />
      {content}
      {isPartial ? <p className="no-print m-0 text-[0.9em] text-ink-2">{t("onlyThisEvent")}</p> : null}
      {tabs ? <TabBar words={words} tabs={tabs} current={tab} /> : null}
    </div>,
  )
}
