import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { AskPair } from "@/components/core/name-order/ask-pair"
import { CompareOrders } from "@/components/core/name-order/compare-orders"
import { OrderChoices } from "@/components/core/name-order/order-choices"
import { OrderList } from "@/components/core/name-order/order-list"
import { Stated } from "@/components/core/name-order/stated"
import { UnknownCharacters } from "@/components/core/name-order/unknown-characters"
import { LinkButton } from "@/components/ui/button"
import { AddressPages } from "@/components/ui/list/pages"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { STROKE_RULES } from "@/lib/core/events/schema"
import { sortsByStrokes } from "@/lib/core/names/rules/sorts-by-strokes"
import { type NameOrderPage, nameOrderFor, type OrderedPerson } from "@/lib/core/people/queries/name-order"
import { movedBetween } from "@/lib/core/people/rules/compare-orders"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import { whyBefore } from "@/lib/core/people/rules/why"
import { packTables } from "@/lib/kernel/packed"
import { requireActor } from "@/lib/platform/auth"
import { setSortAsAction, setStrokesAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("names"))("page.title") }
}

/** People on one page of the list. */
const PAGE_SIZE = 100

type Search = { group?: string; compare?: string; a?: string; b?: string; page?: string }
type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<Search> }

/** What the two fields for names need of somebody. */
const pickable = ({ id, listedName, groupShortName, searchKey }: OrderedPerson) => {
  return { id, listedName, groupShortName, searchKey }
}

/** "" = all deputies, "all" = everybody, "-" = without a delegation, else a group's id. */
function wantedIds({ participants }: NameOrderPage, group: string): Set<string> {
  const chosen = participants.filter((person) => {
    if (group === "all") return true
    if (group === "") return person.category === "DEPUTY"
    return (person.groupId ?? "-") === group
  })
  return new Set(chosen.map(({ id }) => id))
}

export default async function NameOrderPageView({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const { group = "", compare = "", a = "", b = "", page: asked = "" } = await searchParams
  const found = await nameOrderFor(actor, eventId)
  if (!found) notFound()
  const t = await getTranslations("names")
  const { people, participants, event, mayEdit } = found
  const { settings } = event
  const base = `/events/${eventId}/people`
  const ids = wantedIds(found, group)
  const shown = people.filter(({ id }) => ids.has(id))
  // Asked about one person alone: why they stand behind the one before.
  const before = a || (shown[shown.findIndex(({ id }) => id === b) - 1]?.id ?? "")
  const [first, second] = [before, b].map((id) => participants.find((person) => person.id === id))
  const why = first && second && first.id !== second.id ? whyBefore(first, second, settings) : null
  const rule = STROKE_RULES.find((candidate) => candidate === compare && candidate !== settings.strokeRule) ?? null
  const kept = new URLSearchParams({ ...(group ? { group } : {}), ...(rule ? { compare: rule } : {}) })
  const pages = Math.max(1, Math.ceil(shown.length / PAGE_SIZE))
  // Without a page in the address: where the person asked about stands.
  const wanted = Number(asked) || Math.floor(shown.findIndex(({ id }) => id === b) / PAGE_SIZE) + 1
  const page = Math.min(pages, Math.max(1, Math.trunc(wanted)))
  const from = (page - 1) * PAGE_SIZE

  const lead =
    settings.strokeRule === "published"
      ? t("page.leadPublished")
      : t("page.lead", { rule: settings.strokeRule, tie: settings.strokeTie })
  return (
    <>
      <PageHead
        title={t("page.title")}
        lead={sortsByStrokes() ? lead : t("page.leadAlphabet", { rule: settings.strokeRule })}
        actions={
          <>
            {found.mayRun ? (
              <LinkButton href={`/events/${eventId}/settings?topic=customs`}>{t("page.rule")}</LinkButton>
            ) : null}
            <LinkButton href={base}>{t("page.back")}</LinkButton>
          </>
        }
      />
      {people.length === 0 ? (
        <Panel>
          <EmptyState title={t("page.empty")} action={<LinkButton href={base}>{t("page.toPeople")}</LinkButton>}>
            {t("page.emptyText")}
          </EmptyState>
        </Panel>
      ) : (
        <div className="grid gap-4">
          <Panel title={t("page.ask")} padded className="overflow-visible">
            <AskPair people={packTables({ people: people.map(pickable) })} pair={[before, b]} why={why} />
          </Panel>
          <div className="grid items-start gap-4 lg:grid-cols-[1fr_320px]">
            <Panel
              title={t("page.list")}
              aside={t("page.count", { count: shown.length })}
              actions={
                <OrderChoices
                  groups={found.groups.filter((candidate) =>
                    participants.some((person) => person.groupId === candidate.id),
                  )}
                  group={group}
                  present={settings.strokeRule}
                  compare={rule ?? ""}
                />
              }
            >
              {rule ? (
                <Comparison found={found} ids={ids} rule={rule} from={from} />
              ) : (
                <OrderList
                  eventId={eventId}
                  people={shown.slice(from, from + PAGE_SIZE)}
                  from={from}
                  previous={shown[from - 1] ?? null}
                  mayEdit={mayEdit}
                  address={`${base}/order?${new URLSearchParams([...kept, ["page", String(page)]])}&`}
                  setSortAs={setSortAsAction}
                />
              )}
              <AddressPages label={t("page.list")} page={page} pages={pages} />
            </Panel>
            <div className="grid gap-4">
              {sortsByStrokes() && (
                <Panel title={t("ask.title")} padded>
                  <UnknownCharacters
                    eventId={eventId}
                    mayEdit={mayEdit}
                    unknown={found.unknown}
                    setStrokes={setStrokesAction}
                  />
                </Panel>
              )}
              <Panel title={t("stated.title")} padded>
                <p className="mt-0 mb-2 text-[14px] text-ink-2">{t("stated.lead")}</p>
                <Stated
                  eventId={eventId}
                  mayEdit={mayEdit}
                  characters={found.stated}
                  people={people.filter((person) => person.spelling !== "")}
                  setStrokes={setStrokesAction}
                  setSortAs={setSortAsAction}
                />
              </Panel>
            </div>
          </div>
        </div>
      )}
    </>
  )
}

async function Comparison({
  found,
  ids,
  rule,
  from,
}: {
  found: NameOrderPage
  ids: ReadonlySet<string>
  rule: (typeof STROKE_RULES)[number]
  /** How many stand before the page. */
  from: number
}) {
  const t = await getTranslations("names")
  const { settings } = found.event
  const listedName = new Map(found.people.map((person) => [person.id, person.listedName]))
  const rows = (strokeRule: (typeof STROKE_RULES)[number]) =>
    nameOrder(
      found.participants.filter(({ id }) => ids.has(id)),
      { ...settings, strokeRule },
    ).map(({ id, name }) => ({ id, listedName: listedName.get(id) ?? name }))
  const now = rows(settings.strokeRule)
  const other = rows(rule)
  const placed = (list: typeof now, away: typeof now) => {
    const places = new Map(away.map(({ id }, index) => [id, index + 1]))
    return list
      .slice(from, from + PAGE_SIZE)
      .map((row, index) => ({ ...row, place: from + index + 1, elsewhere: places.get(row.id) ?? 0 }))
  }
  return (
    <CompareOrders
      now={placed(now, other)}
      other={placed(other, now)}
      moved={movedBetween(now, other)}
      rules={[t(`page.rules.${settings.strokeRule}`), t(`page.rules.${rule}`)]}
    />
  )
}
