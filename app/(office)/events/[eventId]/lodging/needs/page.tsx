import { getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { GetForm } from "@/components/ui/get-form"
import { List } from "@/components/ui/list/list"
import { Pager } from "@/components/ui/pager"
import { Callout, Panel } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"
import { groupNamer } from "@/lib/logistics/lodging/queries/group-name"
import { arrivalIn } from "@/lib/logistics/lodging/rules/arrival"
import { lodgingWords, roomNamer } from "@/lib/logistics/lodging/rules/words"
import { currentLocale } from "@/lib/platform/i18n"
import { deskOf, LodgingFrame, type LodgingPageProps } from "../_components/frame"
import { pageOf } from "../_components/paging"
import { GroupNeeds, NeedForm, SingleRulePanel } from "./panels"

export async function generateMetadata() {
  return { title: (await getTranslations("lodging"))("tabs.needs") }
}

export default async function NeedsPage(props: LodgingPageProps) {
  const pageData = await deskOf(props)
  const [t, locale, asked] = await Promise.all([getTranslations("lodging"), currentLocale(), props.searchParams])
  const { event, lodging, situation, mayEdit } = pageData
  const words = lodgingWords(t, locale)
  const roomOf = roomNamer(lodging)
  const groupOf = groupNamer(locale)
  const query = typeof asked.q === "string" ? asked.q.trim().slice(0, 50) : ""
  const entered = new Set(lodging.wishes.entered.map(({ participationId }) => participationId))
  const receipts = new Map(lodging.wishes.receipts.map((receipt) => [receipt.participationId, receipt]))
  const people = lodging.participants.filter((person) =>
    query === ""
      ? situation.lodgers.has(person.id) || entered.has(person.id)
      : person.name.includes(query) || groupOf(person).includes(query),
  )
  const { shown, ...paging } = pageOf(people, asked.page)
  const opened = mayEdit ? lodging.participants.find(({ id }) => id === asked.person) : undefined
  const along = lodging.needs.reduce((sum, { participationId }) => sum + (receipts.get(participationId)?.along ?? 0), 0)
  const address = `/events/${event.id}/lodging/needs?q=${encodeURIComponent(query)}`
  const rows = shown.map((person) => {
    const { need, wanted, stay, lack } = situation.lodgers.get(person.id) ?? {}
    const arrival =
      need?.source === "receipt" ? arrivalIn(receipts.get(person.id)?.arrival ?? "", event.startsOn) : null
    const source =
      arrival && arrival.day !== arrival.firstNight ? "early" : (need?.source ?? (entered.has(person.id) && "entered"))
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
        href={`${address}&page=${paging.page}&person=${person.id}#need`}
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
        listed(wishes, locale),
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
      {along > 0 ? <Callout title={t("need.along", { count: along })}>{t("need.alongLead")}</Callout> : null}
      <GetForm submit={t("need.find")}>
        <TextField name="q" type="search" label={t("need.search")} maxLength={50} defaultValue={query} />
      </GetForm>
      <Panel title={t("need.people")} aside={people.length} actions={<Pager {...paging} address={address} />}>
        <List
          label={t("need.people")}
          columns={[
            t("fields.name"),
            t("fields.group"),
            t("need.nights"),
            t("need.wishes"),
            t("need.source.label"),
            t("need.lodged"),
            t("actions"),
          ]}
          rows={rows}
          empty={t(query === "" ? "need.nobody" : "need.notFound")}
        />
      </Panel>
    </LodgingFrame>
  )
}
