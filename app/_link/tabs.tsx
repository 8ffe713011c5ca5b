import type { OwnWords } from "@/components/session/itinerary/own-words"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { standingLinkBehind } from "@/lib/core/directory/queries/standing-links"
import { NO_STATE } from "@/lib/core/meeting-state/schema"
import { areasOff } from "@/lib/core/office/queries/areas"
import { unitOfLink } from "@/lib/deputies/replies/queries/access"
import { countOwnHandlings } from "@/lib/deputies/replies/queries/own"
import { authorOfDelegate, authorOfStandingLink } from "@/lib/deputies/suggestions/queries/own"
import { toMinutes } from "@/lib/kernel/interval"
import { Recent } from "@/lib/kernel/recent"
import { clock } from "@/lib/platform/clock"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { type Holder, holderAt } from "@/lib/workflows/personal-page/store"

type TabName = "home" | "notices" | "papers" | "suggestions" | "own"

/** The address of each tab. One that has nothing for the holder has none. */
export type Tabs = Readonly<Partial<Record<TabName, string>> & { home: string }>

const NAMES: readonly TabName[] = ["home", "notices", "papers", "suggestions", "own"]

async function suggestionsOf({ home, standing, places: [place] }: Holder): Promise<string | undefined> {
  if ((await areasOff()).includes("deputies")) return undefined
  if (standing && standing.personId === null) {
    const unit = await unitOfLink(standing)
    return unit && (await countOwnHandlings(unit)).all > 0 ? `${home}/handling` : undefined
  }
  const delegate = !standing && place && (await delegateByToken(place.link, "suggestions"))
  const author = standing ? await authorOfStandingLink(standing) : delegate && (await authorOfDelegate(delegate))
  return author ? `${home}/suggestions` : undefined
}

/** The tabs of the last minute, by the address of their home. */
const recent = new Recent<{ minute: number; tabs: Tabs }>(5000)

/** `papers`: the addresses of the holder's lists of papers, one for each event that has any. */
export async function tabsOf(holder: Holder, papers: readonly string[]): Promise<Tabs> {
  const { home } = holder
  const tabs = {
    home,
    notices: `${home}?tab=notices`,
    papers: papers.length > 1 ? `${home}?tab=papers` : papers[0],
    suggestions: await suggestionsOf(holder),
    own: `${home}?tab=own`,
  }
  return recent.set(home, { minute: toMinutes(clock.now()), tabs }).tabs
}

/** The tabs of the pages below an address. A personal link that belongs to a standing link has those of that link. */
export async function tabsBelow(address: string): Promise<Tabs | null> {
  if (address.startsWith("/n/")) return null
  const standing = address.startsWith("/p/") ? await standingLinkBehind(address.slice("/p/".length)) : null
  const home = standing?.path ?? address
  const now = toMinutes(clock.now())
  const known = recent.get(home)
  if (known?.minute === now) return known.tabs
  const holder = await holderAt(home, clock.now())
  if (!holder || holder.isPlaceholder || (!holder.standing && holder.places.length === 0)) return null
  const papers: string[] = []
  for (const place of holder.places) {
    const lines = await linesOfPerson({ ...place, now, meetings: [], stateOf: () => NO_STATE }, ["materials"])
    papers.push(...lines.filter(({ section }) => section === "papers").map(({ path }) => `/p/${place.link}${path}`))
  }
  return tabsOf(holder, papers)
}

type Props = { tabs: Tabs; current?: TabName; words: Pick<OwnWords, "t"> }

/** The bar at the foot of every page below a link. Where `current` is not known, the page's script marks it. */
export const TabBar = ({ tabs, current, words: { t } }: Props) => (
  <nav aria-label={t("tabs.label")} className="link-tabs no-print">
    {NAMES.filter((name) => tabs[name]).map((name) => (
      <a key={name} href={tabs[name]} aria-current={name === current ? "page" : undefined}>
        {t(`tabs.${name}`)}
      </a>
    ))}
  </nav>
)
