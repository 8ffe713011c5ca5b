import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { KeptLines, keptTerms } from "@/components/core/imports/kept-lines"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { placesPageData } from "@/lib/cars/cars/queries/page-data"
import { listed } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"
import { StepButtons } from "../../history/step-buttons"
import { ListLinks } from "../_components/list-links"
import { removeDistanceAction, removePlaceAction } from "../actions"
import { type Desk, DistanceDialog, PlaceDialog, RuleDialog } from "./dialogs"

export async function generateMetadata() {
  return { title: (await getTranslations("cars"))("tabs.places") }
}

const BUTTONS = "flex flex-wrap gap-1.5"

async function Rule({ pageData }: { pageData: Desk }) {
  const t = await getTranslations("cars.rule")
  const { rule } = pageData
  const accountOf = (userId: string | null): string =>
    pageData.accounts.find(({ id }) => id === userId)?.name ?? t("administrators")
  const facts = [
    [t("dispatcherId"), accountOf(rule.dispatcherId)],
    [t("approverId"), accountOf(rule.approverId)],
    [t("approval"), t(`approvals.${rule.approval}`)],
    [t("baseId"), pageData.places.find(({ id }) => id === rule.baseId)?.name ?? t("noBase")],
    ...(["earlyMinutes", "lateMinutes", "detourMinutes"] as const).map((name) => [t(name), String(rule[name])]),
  ]
  return (
    <Panel
      padded
      title={t("title")}
      aside={t("lead")}
      actions={pageData.maySetRule ? <RuleDialog pageData={pageData} /> : null}
    >
      <dl className="m-0 flex flex-wrap gap-x-8 gap-y-2">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt className="text-ink-2 text-sm">{name}</dt>
            <dd className="m-0 font-medium">{value}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  )
}

async function Places({ pageData }: { pageData: Desk }) {
  const t = await getTranslations("cars")
  const locale = await getLocale()
  const { rule, mayEdit, distances } = pageData
  const columns = (["name", "drive", "otherNames", "address"] as const).map((key) => t(`places.${key}`))
  return (
    <Panel title={t("places.title")} actions={mayEdit ? <PlaceDialog pageData={pageData} /> : null}>
      <List
        label={t("places.title")}
        columns={mayEdit ? [...columns, { title: t("actions"), actions: true }] : columns}
        empty={t("places.none")}
        rows={pageData.places.map((place) => {
          const drive = distances.find(({ fromId, toId }) => fromId === rule.baseId && toId === place.id)
          const isLost = place.id !== rule.baseId && !distances.some(({ toId }) => toId === place.id)
          return {
            key: place.id,
            terms: keptTerms(place.keptColumns),
            cells: [
              <span key="name">
                <b>{place.name}</b> {place.id === rule.baseId ? <Badge tone="blue">{t("rule.baseId")}</Badge> : null}
                {place.far ? <Badge>{t("places.far")}</Badge> : null}
                {place.unlisted ? <Badge>{t("places.unlisted")}</Badge> : null}
                {place.home ? <Badge>{t("places.home")}</Badge> : null}
                <KeptLines kept={place.keptColumns} />
              </span>,
              isLost ? (
                <Badge key="drive" mark tone="amber">
                  {t("places.noDrive")}
                </Badge>
              ) : (
                drive && t("drive", { minutes: drive.minutes, kilometres: drive.metres / 1000 })
              ),
              listed(place.otherNames, locale),
              place.address,
              <div key="buttons" className={BUTTONS}>
                <PlaceDialog pageData={pageData} place={place} drive={drive} />
                <FormDialog
                  label={t("remove")}
                  about={place.name}
                  size="sm"
                  lead={t("places.removeLead")}
                  submit={t("remove")}
                  action={removePlaceAction}
                  fixed={{ placeId: place.id }}
                />
              </div>,
            ],
          }
        })}
      />
    </Panel>
  )
}

async function Distances({ pageData }: { pageData: Desk }) {
  const t = await getTranslations("cars")
  const names = new Map(pageData.places.map(({ id, name }) => [id, name]))
  const between = pageData.distances.filter(
    ({ fromId, toId }) => fromId < toId && ![fromId, toId].includes(pageData.rule.baseId ?? ""),
  )
  const columns = [t("places.between"), t("places.distance")]
  return (
    <Panel
      title={t("places.distances")}
      aside={t("places.distancesLead")}
      actions={pageData.mayEdit ? <DistanceDialog pageData={pageData} /> : null}
    >
      <List
        label={t("places.distances")}
        columns={pageData.mayEdit ? [...columns, { title: t("actions"), actions: true }] : columns}
        empty={t("places.noDistances")}
        rows={between.map((distance) => {
          const { fromId, toId, minutes, metres } = distance
          const about = `${names.get(fromId)} – ${names.get(toId)}`
          const buttons = (
            <div key="buttons" className={BUTTONS}>
              <DistanceDialog pageData={pageData} distance={distance} about={about} />
              <ActionButton
                label={t("remove")}
                about={about}
                size="sm"
                action={removeDistanceAction}
                input={{ fromId, toId }}
              />
            </div>
          )
          return { key: about, cells: [about, t("drive", { minutes, kilometres: metres / 1000 }), buttons] }
        })}
      />
    </Panel>
  )
}

export default async function PlacesPage() {
  const pageData = (await placesPageData(await requireActor())) ?? notFound()
  const t = await getTranslations("cars")
  return (
    <>
      <PageHead
        title={t("tabs.places")}
        lead={t(pageData.mayEdit ? "places.lead" : "readOnly")}
        actions={
          pageData.mayEdit && (
            <>
              <StepButtons area="cars" />
              <ListLinks list="places" />
            </>
          )
        }
      />
      <div className="flex flex-col gap-4">
        <Rule pageData={pageData} />
        <Places pageData={pageData} />
        {pageData.places.length > 2 ? <Distances pageData={pageData} /> : null}
      </div>
    </>
  )
}
