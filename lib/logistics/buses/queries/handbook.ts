import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import type { HandbookInput, HandbookPart, HandbookTable } from "@/lib/core/contracts/handbook"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { shortDay } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { BusPart } from "../facts"
import { busGaps } from "../rules/gaps"
import { occasionalRiders, stillToCome, usualRiders } from "../rules/shuttles"
import { departuresOf, partiesAboard } from "../rules/words"

/** The buses, their timetable and who rides which. The press and the public get no names of riders, and only staff the drivers' phones. */
export function handbookParts(
  { event: { id: eventId, zone }, locale, readers }: HandbookInput,
  {
    buses: facts,
    participants,
    now,
  }: BusPart & { readonly participants: readonly Participant[]; readonly now: number },
): HandbookPart[] {
  const t = wordsFor(locale, "buses")
  const people = wordsFor(locale, "people")
  const names = displayNames(participants)
  const listedIds = new Set(stillListed(participants).map(({ id }) => id))
  const isListed = (id: string): boolean => listedIds.has(id)
  const loads = facts.buses.map((bus) => ({ bus, riders: usualRiders(facts, bus).filter(isListed) }))
  const forStaff = readers === "STAFF"
  const someUnserved = facts.shuttles.some(({ ownWay, withoutBus }) => ownWay.length + withoutBus.length > 0)
  const partiesOn = partiesAboard(facts.shuttles, loads, participants, { t, people, locale })
  const fleet: HandbookTable = {
    title: "",
    columns: [
      [t("bus"), 6],
      [t("stop"), 9],
      [t("leader"), 5],
      [t("riders"), 14],
      ...(forStaff ? [[t("driver"), 8] as const] : []),
    ],
    rows: loads.map(({ bus, riders }) => ({
      key: bus.id,
      cells: [
        vehicleTitle(bus),
        bus.stop,
        listedAs(participants, bus.leaderId)?.name ?? "",
        partiesOn(riders),
        ...(forStaff ? [`${bus.driverName} ${bus.driverPhone}`.trim()] : []),
      ],
    })),
  }
  const timetable: HandbookTable = {
    title: t("timetable"),
    columns: [
      [t("meeting"), 13],
      [t("bus"), 9],
      [t("stop"), 9],
      [t("legs.out"), 4],
      [t("legs.back"), 4],
    ],
    rows: facts.shuttles.flatMap((shuttle) => {
      const { id, from, title } = shuttle.meeting
      return departuresOf(shuttle, { zone, locale }).map(({ run, buses, busIds, stop, out, back }) => ({
        key: `${id} ${run.busId}`,
        cells: [
          `${shortDay(fromMinutes(from), zone, locale)} ${title}`,
          busIds.length === loads.length ? t("allBuses") : buses,
          stop,
          out,
          back,
        ],
      }))
    }),
  }
  const lists = loads.map(
    ({ bus, riders }): HandbookTable => ({
      title: bus.name,
      columns: [["", 1]],
      abreast: 5,
      rowsAre: "rider",
      rows: riders.map((id) => ({ key: id, cells: [names.get(id) ?? ""] })),
    }),
  )
  const once = occasionalRiders(facts)
    .filter(({ riders }) => riders.some(isListed))
    .map(
      ({ meeting, bus, riders }): HandbookTable => ({
        title: t("paper.onceOn", { bus: bus.name, meeting: meeting.title }),
        columns: [["", 1]],
        abreast: 5,
        rowsAre: "rider",
        rows: riders.filter(isListed).map((id) => ({ key: `${meeting.id} ${id}`, cells: [names.get(id) ?? ""] })),
      }),
    )
  const others: HandbookTable = {
    title: "",
    columns: [["", 1]],
    isSummary: true,
    rows: loads.length > 0 && someUnserved ? [{ key: "others", cells: [t("paper.others")] }] : [],
  }
  const coming = stillToCome(facts.shuttles, now)
  const gaps = busGaps(eventId, { shuttles: facts.shuttles, coming }, participants, { t, people, locale })
  const tables = [
    fleet,
    others,
    timetable,
    ...(readers === "PRESS" || readers === "AUDITOR" ? [] : [...lists, ...once]),
  ]
  return [{ key: "buses", order: 70, title: t("plan"), tables: tables.filter(({ rows }) => rows.length > 0), gaps }]
}
