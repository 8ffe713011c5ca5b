import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { List } from "@/components/ui/list/list"
import { Callout, Panel } from "@/components/ui/panel"
import { pageOf } from "@/lib/core/directory/rules/paging"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { toldOfStays } from "@/lib/logistics/lodging/queries/arrangements"
import { groupNamer } from "@/lib/logistics/lodging/queries/group-name"
import { allocationProposal } from "@/lib/logistics/lodging/queries/page-data"
import { explainer, floorsOfGroups } from "@/lib/logistics/lodging/rules/explain"
import { lodgingWords, roomNamer } from "@/lib/logistics/lodging/rules/words"
import type { Shortage } from "@/lib/logistics/lodging/schema/allocation"
import { runAside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { deskOf, LodgingFrame, type LodgingPageProps } from "../_components/frame"

import { AdoptButton } from "./adopt-button"

export async function generateMetadata() {
  return { title: (await getTranslations("lodging"))("allocate") }
}

const propose = runAside("lib/logistics/lodging/queries/page-data", { allocationProposal })

type WithoutBedProps = { eventId: string; shortages: ReadonlyMap<string, Shortage>; nameOf: (id: string) => string }

/** Who gets no bed, by reason. */
async function WithoutBed({ eventId, shortages, nameOf }: WithoutBedProps) {
  const [t, locale] = await Promise.all([getTranslations("lodging"), currentLocale()])
  const words = lodgingWords(t, locale)
  const causes = [...shortages.values()].map(({ cause }) => cause)
  return (
    <Panel
      title={t("proposal.left")}
      aside={causes.some((cause) => cause !== "no_sex") ? t("proposal.leftLead") : null}
      actions={
        causes.includes("no_sex") ? (
          <LinkButton size="sm" href={`/events/${eventId}/lodging/needs`}>
            {t("proposal.enterSex")}
          </LinkButton>
        ) : null
      }
    >
      <List
        fixed
        label={t("proposal.left")}
        columns={[t("proposal.why"), t("fields.name")]}
        rows={[...groupedBy(shortages, ([, why]) => words.shortage(why))].map(([why, people]) => ({
          key: why,
          cells: [
            why,
            listed(
              people.map(([id]) => nameOf(id)),
              locale,
            ),
          ],
        }))}
      />
    </Panel>
  )
}

export default async function AllocatePage(props: LodgingPageProps) {
  const pageData = await deskOf(props)
  if (!pageData.mayEdit) notFound()
  const [t, locale, asked] = await Promise.all([getTranslations("lodging"), currentLocale(), props.searchParams])
  const { event, lodging, situation } = pageData
  const scope = asked.scope === "all" ? "all" : "rest"
  const { changes, guests, shortages, seen } = await propose(event, scope, clock.now())
  const toldCount = await toldOfStays(event, changes, clock.now())
  const words = lodgingWords(t, locale)
  const roomOf = roomNamer(lodging)
  const groupOf = groupNamer(locale)
  const nameOf = (id: string): string => situation.lodgers.get(id)?.person.name ?? ""
  const groupNameOf = (id: string): string => {
    const person = situation.lodgers.get(id)?.person
    return person ? groupOf(person) : ""
  }
  const oldRoomOf = (id: string) => situation.lodgers.get(id)?.stay?.roomId
  const explain = explainer(guests, situation.rooms, nameOf)
  const after = new Map(guests.map((guest) => [guest.id, guest]))
  const floors = floorsOfGroups(guests, situation.rooms)
  const hotelOf = new Map(lodging.hotels.map(({ id, name }) => [id, name]))
  const counts = {
    people: guests.length,
    rooms: new Set(guests.map(({ roomId }) => roomId)).size,
    left: shortages.size,
    moved: guests.filter(({ id, roomId }) => (oldRoomOf(id) ?? roomId) !== roomId).length,
  }
  const view = directoryView.parse({ q: asked.q, page: asked.page })
  const found = [...changes.keys()].filter((id) => `${nameOf(id)} ${groupNameOf(id)}`.includes(view.q))
  const { skip, take, total, page, pages } = pageOf(found.length, view.page)
  const address = `/events/${event.id}/lodging/allocate`
  const other = scope === "all" ? "rest" : "all"
  return (
    <LodgingFrame
      pageData={pageData}
      tab="plan"
      actions={
        lodging.stays.length > 0 && (
          <LinkButton href={`${address}?scope=${other}`}>{t(`proposal.scope.${other}`)}</LinkButton>
        )
      }
    >
      <Callout
        tone={shortages.size > 0 ? "amber" : "pine"}
        title={t("proposal.summary", counts)}
        action={changes.size > 0 && <AdoptButton eventId={event.id} scope={scope} seen={seen} />}
      >
        {t(changes.size > 0 ? `proposal.lead.${scope}` : "proposal.unchanged")} {t("proposal.rules")}
        {toldCount > 0 ? ` ${t("proposal.tells", { count: toldCount })}` : null}
      </Callout>
      {shortages.size > 0 ? <WithoutBed eventId={event.id} shortages={shortages} nameOf={nameOf} /> : null}
      <Panel title={t("proposal.floors")}>
        <List
          fixed
          label={t("proposal.floors")}
          columns={[t("fields.group"), t("bill.people"), t("fields.floor")]}
          empty={t("empty.needs")}
          rows={[...groupedBy(guests, ({ group }) => group)].map(([group, members]) => ({
            key: group,
            cells: [
              groupNameOf(members[0]?.id ?? ""),
              members.length,
              listed(
                (floors.get(group) ?? []).map(({ hotelId, floor }) =>
                  t("floorOf", { hotel: hotelOf.get(hotelId) ?? "", floor }),
                ),
                locale,
              ),
            ],
          }))}
        />
      </Panel>
      {changes.size > 0 ? (
        <Panel title={t("proposal.changes")}>
          <List
            paged={{ found: total, page, pages }}
            label={t("proposal.changes")}
            columns={[t("fields.name"), t("fields.group"), t("fields.room"), t("need.nights"), t("proposal.why")]}
            rows={found.slice(skip, skip + take).map((id) => {
              const guest = after.get(id)
              const rooms = new Set([roomOf(oldRoomOf(id)), guest ? roomOf(guest.roomId) : t("proposal.released")])
              const why = guest
                ? words.reasons(explain(guest))
                : t(shortages.has(id) ? "proposal.left" : "proposal.noNeed")
              return {
                key: id,
                cells: [
                  nameOf(id),
                  groupNameOf(id),
                  [...rooms].filter(Boolean).join(" → "),
                  guest && words.nights(guest),
                  why,
                ],
              }
            })}
          />
        </Panel>
      ) : null}
    </LodgingFrame>
  )
}
