import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { KeptLines, keptTerms } from "@/components/core/imports/kept-lines"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { mileagesFor } from "@/lib/cars/car-accounts/queries/access"
import { fleetPageData } from "@/lib/cars/cars/queries/page-data"
import { hasExpired } from "@/lib/cars/cars/rules/fitness"
import { DAYS_OF_WARNING } from "@/lib/cars/cars/schema/fleet"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { StepButtons } from "../../history/step-buttons"
import { ListLinks } from "../_components/list-links"
import { endOutageAction, removeDriverAction, removeVehicleAction } from "../actions"
import { DriverDialog, VehicleDialog } from "./dialogs"

export async function generateMetadata() {
  return { title: (await getTranslations("cars"))("tabs.fleet") }
}

type Desk = NonNullable<Awaited<ReturnType<typeof fleetPageData>>>
const BUTTONS = "flex flex-wrap gap-1.5"

/** The last day of an inspection, an insurance or a licence. On a phone it has no column, so it names itself. */
async function Until({ label, until, today }: { label: string; until: string; today: string }) {
  const t = await getTranslations("cars.fleet")
  if (until === "") return null
  const isOver = hasExpired(until, today)
  return (
    <span className="whitespace-nowrap">
      <span className="md:hidden">{label} </span>
      {until}{" "}
      {until <= dayAfter(today, DAYS_OF_WARNING) ? (
        <Badge mark tone={isOver ? "seal" : "amber"}>
          {t(isOver ? "expired" : "expiring")}
        </Badge>
      ) : null}
    </span>
  )
}

async function Vehicles({ pageData: { vehicles, drivers, today, mayEdit } }: { pageData: Desk }) {
  const t = await getTranslations("cars")
  const mileages = await mileagesFor(await requireActor())
  const columns = (["name", "plate", "kind", "usualDriver", "inspection", "insurance", "odometer"] as const).map(
    (key) => t(`fleet.${key}`),
  )
  return (
    <Panel title={t("fleet.vehicles")} actions={mayEdit ? <VehicleDialog drivers={drivers} /> : null}>
      <List
        label={t("fleet.vehicles")}
        columns={mayEdit ? [...columns, { title: t("actions"), actions: true }] : columns}
        empty={t("fleet.noVehicles")}
        rows={vehicles.map((vehicle) => ({
          key: vehicle.id,
          terms: keptTerms(vehicle.keptColumns),
          values: [undefined, undefined, undefined, undefined, vehicle.inspectionUntil, vehicle.insuranceUntil],
          cells: [
            <span key="name">
              <b>{vehicle.name}</b>{" "}
              {(["hired", "onCall", "retired"] as const).map((flag) =>
                vehicle[flag] ? <Badge key={flag}>{t(`fleet.${flag}`)}</Badge> : null,
              )}
              <KeptLines kept={vehicle.keptColumns} />
            </span>,
            vehicle.plate,
            `${t("kindAndSeats", { kind: t(`kinds.${vehicle.kind}`), seats: vehicle.seats })} · ${vehicle.licence}`,
            drivers.find(({ id }) => id === vehicle.driverId)?.name,
            <Until key="inspection" label={t("fleet.inspection")} until={vehicle.inspectionUntil} today={today} />,
            <Until key="insurance" label={t("fleet.insurance")} until={vehicle.insuranceUntil} today={today} />,
            mileages.get(vehicle.id) ?? "",
            <div key="buttons" className={BUTTONS}>
              <VehicleDialog vehicle={vehicle} drivers={drivers} />
              <FormDialog
                label={t("remove")}
                about={vehicle.name}
                size="sm"
                lead={t("fleet.removeLead")}
                submit={t("remove")}
                action={removeVehicleAction}
                fixed={{ vehicleId: vehicle.id }}
              />
            </div>,
          ],
        }))}
      />
    </Panel>
  )
}

async function Drivers({ pageData: { drivers, phones, today, mayEdit } }: { pageData: Desk }) {
  const t = await getTranslations("cars")
  const columns = (["driverName", "licence", "licenceUntil"] as const).map((key) => t(`fleet.${key}`))
  return (
    <Panel title={t("fleet.drivers")} actions={mayEdit ? <DriverDialog /> : null}>
      <List
        label={t("fleet.drivers")}
        columns={mayEdit ? [...columns, t("fleet.phone"), { title: t("actions"), actions: true }] : columns}
        empty={t("fleet.noDrivers")}
        rows={drivers.map((driver) => ({
          key: driver.id,
          terms: keptTerms(driver.keptColumns),
          values: [undefined, undefined, driver.licenceUntil],
          cells: [
            <span key="name">
              <b>{driver.name}</b>{" "}
              {(["hired", "retired"] as const).map((flag) =>
                driver[flag] ? <Badge key={flag}>{t(`fleet.${flag}`)}</Badge> : null,
              )}
              <KeptLines kept={driver.keptColumns} />
            </span>,
            driver.licence,
            <Until key="licence" label={t("fleet.licenceUntil")} until={driver.licenceUntil} today={today} />,
            phones.get(driver.personId),
            <div key="buttons" className={BUTTONS}>
              <DriverDialog driver={driver} phone={phones.get(driver.personId)} />
              <FormDialog
                label={t("remove")}
                about={driver.name}
                size="sm"
                lead={t("fleet.removeLead")}
                submit={t("remove")}
                action={removeDriverAction}
                fixed={{ driverId: driver.id }}
              />
            </div>,
          ],
        }))}
      />
    </Panel>
  )
}

async function Outages({ pageData: { outages, vehicles, drivers, zone, mayEdit } }: { pageData: Desk }) {
  const t = await getTranslations("cars")
  const locale = await getLocale()
  const columns = (["subject", "from", "to", "reason"] as const).map((key) => t(`outage.${key}`))
  return (
    <Panel title={t("outage.list")}>
      <List
        label={t("outage.list")}
        columns={mayEdit ? [...columns, { title: t("actions"), actions: true }] : columns}
        rows={outages.map(({ causeId, subjectId, from, to, title }) => {
          const name = [...vehicles, ...drivers].find(({ id }) => id === subjectId)?.name
          const times = [from, to].map((minute) => dayAndTime(fromMinutes(minute), zone, locale))
          const end = (
            <ActionButton
              key="end"
              label={t("outage.end")}
              about={name}
              size="sm"
              action={endOutageAction}
              input={{ outageId: causeId }}
              done={t("saved")}
            />
          )
          return { key: causeId, cells: [name, ...times, title, end], values: [undefined, from, to] }
        })}
      />
    </Panel>
  )
}

export default async function FleetPage() {
  const pageData = (await fleetPageData(await requireActor(), clock.now())) ?? notFound()
  const t = await getTranslations("cars")
  return (
    <>
      <PageHead
        title={t("tabs.fleet")}
        lead={t(pageData.mayEdit ? "fleet.lead" : "readOnly")}
        actions={
          pageData.mayEdit && (
            <>
              <StepButtons area="cars" />
              <ListLinks list="vehicles" />
            </>
          )
        }
      />
      <div className="flex flex-col gap-4">
        {pageData.outages.length > 0 ? <Outages pageData={pageData} /> : null}
        <Vehicles pageData={pageData} />
        <Drivers pageData={pageData} />
      </div>
    </>
  )
}
