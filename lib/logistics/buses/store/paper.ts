import type { z } from "zod"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { listedPeople } from "@/lib/core/people/queries/participants"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAndTime, dayLabel } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportPaper } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { type BusPageData, busesFor, pickUpRequests } from "../queries/page-data"
import { busGaps } from "../rules/gaps"
import { staysAway } from "../rules/pick-ups"
import { lackingBus, occasionalRiders, usualRiders } from "../rules/shuttles"
import { type BusWording, departuresOf, partiesAboard, partiesText, partyName } from "../rules/words"
import type { Bus, Shuttle } from "../schema"
import type { busPaperInput } from "../schema/inputs"

type Load = { readonly bus: Bus; readonly riders: readonly string[] }
type Paper = Omit<ReportPaper, "subtitle"> & { readonly people: readonly string[] }
type Printing = BusWording & { readonly desk: BusPageData; readonly phoneOf: (id: string | null) => string }

/** The buses of a meeting with their riders, or with "" those of the whole event. */
function loadsOf(pageData: BusPageData, meetingId: string): readonly Load[] {
  if (meetingId !== "") return pageData.shuttles.find(({ meeting }) => meeting.id === meetingId)?.runs ?? []
  return pageData.buses.map((bus) => ({ bus, riders: usualRiders(pageData, bus) }))
}

/** 乘车安排表: the buses, their timetable, and a page for each with its riders to tick. */
function lists(meetingId: string, isWorkbook: boolean, printing: Printing): Paper {
  const { desk, t, zone, locale, phoneOf } = printing
  const { nameOf, context } = desk
  const people = wordsFor(locale, "people")
  const loads = loadsOf(desk, meetingId)
  const driverOf = (bus: Bus): string => `${bus.driverName} ${desk.seesNeeds ? bus.driverPhone : ""}`.trim()
  const leaderOf = (bus: Bus): string => `${nameOf(bus.leaderId)} ${phoneOf(bus.leaderId)}`.trim()
  const fleet = reportTable(
    t("bus"),
    [
      [t("bus"), 5],
      [t("plate"), 7],
      [t("driver"), 8],
      [t("leader"), 8],
      [t("stop"), 9],
      [t("riders"), 14],
      [t("heads"), 4],
    ],
    loads.map(({ bus, riders }) => [
      bus.name,
      bus.plate,
      driverOf(bus),
      leaderOf(bus),
      bus.stop,
      partiesText(riders, context.participants, people, locale),
      riders.length,
    ]),
  )
  const timetable = reportTable(
    t("timetable"),
    [
      [t("day"), 13],
      [t("meeting"), 12],
      [t("bus"), 12],
      [t("stop"), 9],
      [t("venue"), 9],
      [t("legs.out"), 4.5],
      [t("legs.back"), 4.5],
    ],
    desk.shuttles
      .filter(({ meeting }) => meetingId === "" || meeting.id === meetingId)
      .flatMap((shuttle) => {
        const { from, title } = shuttle.meeting
        const day = dayLabel(fromMinutes(from), zone, locale)
        return departuresOf(shuttle, printing).map(({ buses, stop, out, back }) => [
          day,
          title,
          buses,
          stop,
          shuttle.venue,
          out,
          back,
        ])
      }),
  )
  const pages = loads.flatMap(({ bus, riders }): ReportBlock[] => [
    { kind: "page", text: vehicleTitle(bus) },
    {
      kind: "text",
      text: t("paper.crew", { leader: leaderOf(bus) || "—", driver: driverOf(bus) || "—", stop: bus.stop || "—" }),
    },
    reportTable(
      isWorkbook ? bus.name : "",
      [
        [t("number"), 3],
        [t("name"), 8],
        [t("party"), 12],
        [t("phone"), 8],
        [t("legs.out"), 4, "byHand"],
        [t("legs.back"), 4, "byHand"],
      ],
      riders.map((id, at) => {
        const person = listedAs(context.participants, id)
        return [at + 1, nameOf(id), person ? partyName(person, people) : "", phoneOf(id), "", ""]
      }),
    ),
  ])
  const occasional = meetingId === "" ? occasionalRiders(desk) : []
  const once = reportTable(
    t("paper.once"),
    [
      [t("meeting"), 12],
      [t("bus"), 5],
      [t("riders"), 30],
    ],
    occasional.map(({ meeting, bus, riders }) => [meeting.title, bus.name, listed(riders.map(nameOf), locale)]),
  )
  const coming = desk.coming.filter(({ meeting }) => meetingId === "" || meeting.id === meetingId)
  const lacking = lackingBus(coming)
  const byMeeting = (title: string, idsOf: (shuttle: Shuttle) => readonly string[]) =>
    reportTable(
      title,
      [
        [t("meeting"), 12],
        [t("name"), 35],
      ],
      coming
        .filter((shuttle) => idsOf(shuttle).length > 0)
        .map((shuttle) => [shuttle.meeting.title, listed(idsOf(shuttle).map(nameOf), locale)]),
    )
  const staying = byMeeting(t("paper.stayingOn"), ({ stayingOn }) => [...stayingOn.keys()])
  const without = byMeeting(t("paper.without"), ({ withoutBus }) => withoutBus)
  const tables = [timetable, once, staying, without].filter(({ rows }) => rows.length > 0)
  return {
    title: t("paper.lists"),
    blocks: loads.length > 0 ? [fleet, ...tables, ...pages] : [],
    gaps: busGaps(desk.event.id, { shuttles: desk.shuttles, coming }, context.participants, { t, people, locale }),
    people: [...new Set([...[...loads, ...occasional].flatMap(({ riders }) => riders), ...lacking])],
  }
}

/** 车号牌: one page for each windscreen. */
function signs(meetingId: string, { desk, t, locale }: Printing): Paper {
  const people = wordsFor(locale, "people")
  const loads = loadsOf(desk, meetingId)
  const shuttles = desk.shuttles.filter(({ meeting }) => meetingId === "" || meeting.id === meetingId)
  const riders = desk.context.participants.filter(({ id }) => !loads.some(({ bus }) => bus.leaderId === id))
  const partiesOn = partiesAboard(shuttles, loads, riders, { t, people, locale })
  const blocks = loads.map(
    (load): ReportBlock => ({
      kind: "sign",
      head: desk.event.shortTitle,
      title: load.bus.name,
      text: partiesOn(load.riders),
    }),
  )
  return { title: t("paper.signs"), blocks, landscape: true, people: [] }
}

/** 接站表: who arrives when and where, and which car fetches them. */
async function pickUps({ desk, t, zone, locale, phoneOf }: Printing): Promise<Paper> {
  const requests = await pickUpRequests(desk.event.id)
  const fetched = desk.arrivals.filter((arrival) => arrival.fetched && !staysAway(desk.context, arrival))
  const headings = [
    [t("arrivals.due"), 11],
    [t("arrivals.station"), 8],
    [t("arrivals.service"), 6],
    [t("name"), 7],
    [t("phone"), 8],
    [t("heads"), 4],
    [t("arrivals.destination"), 9],
    [t("arrivals.car"), 8],
    [t("driver"), 11],
  ] as const
  const rows = fetched.map(({ at, station, service, participationId: id, along, destination, pickUpKey }) => {
    const [ride] = requests.get(pickUpKey)?.rides ?? []
    const car = ride
      ? [vehicleTitle({ name: ride.vehicleName, plate: ride.plate }), `${ride.driverName} ${ride.driverPhone}`]
      : [t("arrivals.noCar"), ""]
    return [
      dayAndTime(fromMinutes(at), zone, locale),
      station,
      service,
      desk.nameOf(id),
      phoneOf(id),
      1 + along,
      destination || (desk.hotels.get(id) ?? ""),
      ...car,
    ]
  })
  const blocks = rows.length > 0 ? [reportTable("", headings, rows)] : []
  return {
    title: t("paper.pickUps"),
    blocks,
    landscape: true,
    people: fetched.map(({ participationId }) => participationId),
  }
}

/** Papers have the published times. Phones are printed for those who may see them. Refusals: no_such_event, not_allowed, nothing_to_print. */
export async function printBuses(
  actor: UserActor,
  { eventId, paper, meetingId, format }: z.output<typeof busPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const desk = await busesFor(actor, eventId, when.now, "published")
  if (!desk) return refuse({ code: "no_such_event" })
  if (paper === "pickUps" && !desk.seesNeeds) return refuse({ code: "not_allowed" })
  const phones = new Map((desk.seesNeeds ? await listedPeople(eventId) : []).map(({ id, phone }) => [id, phone]))
  const phoneOf = (id: string | null): string => phones.get(id ?? "") ?? ""
  const printing = { desk, phoneOf, t: wordsFor(when.locale, "buses"), zone: desk.event.zone, locale: when.locale }
  const { people, ...report } =
    paper === "pickUps"
      ? await pickUps(printing)
      : paper === "signs"
        ? signs(meetingId, printing)
        : lists(meetingId, format === "xlsx", printing)
  if (report.blocks.length === 0) return refuse({ code: "nothing_to_print" })
  return handOutReport(actor, desk.event, { report: { ...report, subtitle: desk.event.title }, format, people }, when)
}
