import { getTranslations } from "next-intl/server"
import { KeptLines } from "@/components/core/imports/kept-lines"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { List } from "@/components/ui/list/list"
import { Callout, Panel } from "@/components/ui/panel"
import { pageOf } from "@/lib/core/directory/rules/paging"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { listed } from "@/lib/kernel/listed"
import { groupNamer } from "@/lib/logistics/lodging/queries/group-name"
import { arrivalIn } from "@/lib/logistics/lodging/rules/arrival"
import { shortened } from "@/lib/logistics/lodging/rules/situation"
import { lodgingWords, roomNamer } from "@/lib/logistics/lodging/rules/words"
import { currentLocale } from "@/lib/platform/i18n"
import { deskOf, LodgingFrame, type LodgingPageProps } from "../_components/frame"

import { GroupNeeds, NeedForm, SingleRulePanel } from "./panels"

export async function generateMetadata() {
  return { title: (await getTranslations("lodging"))("tabs.needs") }
}

export default async function NeedsPage(props: LodgingPageProps) {
  const pageData = await deskOf(props)
  const [t, locale, asked] = await Promise.all([getTranslations("lodging"), currentLocale(), props.searchParams])
  const { event, lodging, situation, mayEdit, kept } = pageData
  const words = lodgingWords(t, locale)
  const roomOf = roomNamer(lodging)
  const groupOf = groupNamer(locale)
  const query = typeof asked.q === "string" ? asked.q.trim().slice(0, 50) : ""
  const entered = new Set(lodging.wishes.entered.map(({ participationId }) => participationId))
  const receipts = new Map(lodging.wishes.receipts.map((receipt) => [receipt.participationId, receipt]))
  const whyNoBed = (id: string) => (entered.has(id) ? "entered" : receipts.get(id)?.nights === 0 && "receipt")
  const people = stillListed(lodging.participants).filter((person) =>
    query === ""
      ? situation.lodgers.has(person.id) || whyNoBed(person.id)
      : person.name.includes(query) ||
        groupOf(person).includes(query) ||
        kept.needs.get(person.id)?.some(({ text }) => text.includes(query)),
  )
  const lacksSex = ({ id, sex }: (typeof people)[number]): boolean => !sex && Boolean(situation.lodgers.get(id)?.lack)
  people.sort((a, b) => Number(lacksSex(b)) - Number(lacksSex(a)))
  const { skip, take, total, page, pages } = pageOf(people.length, directoryView.parse({ page: asked.page }).page)
  const opened = mayEdit ? lodging.participants.find(({ id }) => id === asked.person) : undefined
  const along = lodging.needs.reduce((sum, { participationId }) => sum + (receipts.get(participationId)?.along ?? 0), 0)
  const cut = shortened(situation).length
  const address = `/events/${event.id}/lodging/needs?q=${encodeURIComponent(query)}`
  const rows = people.slice(skip, skip + take).map((person) => {
    const { need, wanted, stay, lack } = situation.lodgers.get(person.id) ?? {}
    const arrival =
      need?.source === "receipt" ? arrivalIn(receipts.get(person.id)?.arrival ?? "", event.startsOn) : null
    const source = arrival && arrival.day !== arrival.firstNight ? "early" : (need?.source ?? whyNoBed(person.id))
    const wishes = [wanted?.single ? t("fields.single") : "", wanted?.stepFree ? t("fields.stepFree") : ""].filter(
      Boolean,
    )
    const room = (
      <>
        {roomOf(stay?.roomId)}{" "}
        {lack ? (
          <Badge mark tone="seal">
            {t(stay ? "cover.unsuited" : person.sex || wanted?.single ? "cover.noBed" : "need.noSex")}
          </Badge>
        ) : null}
      </>
    )
    const change = mayEdit && (
      <LinkButton
        size="sm"
        aria-label={`${t("need.change")} · ${person.name}`}
        href={`${address}&page=${page}&person=${person.id}#need`}
      >
        {t("need.change")}
      </LinkButton>
    )
    const nights = wanted ? words.nights(wanted) : t("need.how.none")
    return {
      key: person.id,
      cells: [
        person.name,
        groupOf(person),
        nights,
        <>
          {listed(wishes, locale)}
          <KeptLines kept={kept.needs.get(person.id)} />
        </>,
        source && t(`need.source.${source}`),
        room,
        change,
      ],
    }
  })
  return (
    <LodgingFrame
      pageData={pageData}
      tab="needs"
      actions={
        mayEdit && <LinkButton href={`/events/${event.id}/lodging/import?what=guests`}>{t("import.guests")}</LinkButton>
      }
    >
      {opened ? (
        <div id="need">
          <NeedForm key={opened.id} pageData={pageData} person={opened} />
        </div>
      ) : null}
      <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-[3fr_2fr]">
        <GroupNeeds pageData={pageData} />
        <SingleRulePanel pageData={pageData} />
      </div>
      {cut > 0 ? (
        <Callout tone="amber" title={t("need.shortened", { count: cut })}>
          {t("need.shortenedLead")}
        </Callout>
      ) : null}
      {along > 0 ? <Callout title={t("need.along", { count: along })}>{t("need.alongLead")}</Callout> : null}

      <Panel title={t("need.people")}>
        <List
          paged={{ found: total, page, pages }}
          hint={t("need.search")}
          label={t("need.people")}
          columns={[
            t("fields.name"),
            t("fields.group"),
            t("need.nights"),
            t("need.wishes"),
            t("need.source.label"),
            t("need.lodged"),
            { title: t("actions"), actions: true },
          ]}
          rows={rows}
          empty={t("need.nobody")}
        />
      </Panel>
    </LodgingFrame>
  )
}
