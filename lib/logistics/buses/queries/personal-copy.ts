import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

const ofPeople = (ids: string[]) => ({ participationId: { in: ids } })

export const personalCopy: PersonalCopy = {
  Bus: async ({ ids, locale }) => {
    const t = wordsFor(locale, "buses")
    const buses = await db().bus.findMany({ where: { leaderId: { in: ids } } })
    return buses.map(({ name }) => [t("title"), t("leader"), name])
  },
  BusRider: async ({ ids, locale }) => {
    const t = wordsFor(locale, "buses")
    const seats = await db().busRider.findMany({ where: ofPeople(ids), include: { bus: true } })
    return seats.map(({ bus }) => [t("title"), t("wholeEvent"), bus?.name ?? t("ownWay")])
  },
  RideChoice: async ({ ids, locale }) => {
    const t = wordsFor(locale, "buses")
    const seats = await db().rideChoice.findMany({
      where: ofPeople(ids),
      include: { bus: true, meeting: { select: { title: true } } },
    })
    return seats.map(({ bus, meeting }) => [t("title"), meeting.title, bus?.name ?? t("ownWay")])
  },
  Boarding: async ({ ids, locale, stamp }) => {
    const t = wordsFor(locale, "buses")
    const marks = await db().boarding.findMany({ where: ofPeople(ids), orderBy: { at: "asc" } })
    return marks.map(({ at, participationId, mark }) => [
      t("title"),
      stamp(at, participationId),
      messageOfData(t, `marks.${mark}`),
    ])
  },
  Arrival: async ({ ids, locale, stamp, joined }) => {
    const t = wordsFor(locale, "buses")
    const arrivals = await db().arrival.findMany({ where: ofPeople(ids) })
    return arrivals.map(({ dueAt, participationId, service, station, destination, receiptText }) => [
      t("arrivals.title"),
      stamp(dueAt, participationId),
      joined(service, station, destination, receiptText),
    ])
  },
}
