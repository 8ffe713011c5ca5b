import { createHash } from "node:crypto"
import { utcStamp } from "@/lib/core/meetings/rules/exchange/ics/wall"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, overlaps, toMinutes } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { type IcsEntry, writeIcs } from "@/lib/platform/ics"
import { wordsFor } from "@/lib/platform/messages"
import { outsideHolds } from "@/lib/schedule/conflicts/queries/outside"
import { distinctTimes, sharedPeriod } from "../rules/read-busy"
import { BUSY_MARK, type BusyPerson } from "../schema/busy"
import { promisedTimes } from "./requests"

/** Our ids do not cross, and two neighbours cannot compare their keys. */
const keyOf = (neighbourId: string, who: string): string =>
  createHash("sha256").update(`${neighbourId} ${who}`).digest("hex").slice(0, 20)

/**
 * The busy times of the people who are shared with a neighbour, and the times that it has agreed to. What other neighbours have
 * told us is not passed on.
 */
async function sharedBusyTimes(neighbourId: string, now: Date): Promise<BusyPerson[]> {
  const within = sharedPeriod(toMinutes(now))
  const shares = await db().neighbourShare.findMany({
    where: { neighbourId, person: { death: null } },
    select: { personId: true, person: { select: { name: true } } },
    orderBy: { personId: "asc" },
  })
  const [holds, promises] = await Promise.all([
    shares.length === 0 ? [] : outsideHolds(db(), { eventId: "", within, rooms: [], participants: shares }),
    promisedTimes(db(), neighbourId, fromMinutes(within.from)),
  ])
  const own = groupedBy(
    holds.filter(({ asOf }) => asOf === undefined),
    ({ subjectId }) => subjectId,
  )
  const people = shares.map(({ personId, person: { name } }) => ({
    key: keyOf(neighbourId, personId),
    name,
    times: (own.get(personId) ?? []).map(({ from, to, tentative = false }) => ({ from, to, tentative })),
  }))
  for (const { name, from, to } of promises.filter((time) => time.isAgreed && overlaps(time, within))) {
    const known = people.find((person) => nameKey(person.name) === nameKey(name))
    const times = [{ from, to, tentative: false }]
    if (known) known.times.push(...times)
    else people.push({ key: keyOf(neighbourId, nameKey(name)), name, times })
  }
  return people.map((person) => ({ ...person, times: distinctTimes(person.times) }))
}

/** What a neighbour reads of us, by link or as a file: names and times, and nothing else. Callers check permissions. */
export async function busyCalendar(neighbourId: string, now: Date) {
  const [people, office] = await Promise.all([sharedBusyTimes(neighbourId, now), officeSettingsOf()])
  const entries = people.flatMap(({ key, name, times }) =>
    times.map(
      ({ from, to, tentative }): IcsEntry => ({
        uid: `${key}.${from}.${to}@busy.huiwu`,
        sequence: 0,
        stamp: now,
        start: fromMinutes(from),
        end: fromMinutes(to),
        title: name,
        place: "",
        text: "",
        kind: "",
        cancelled: false,
        tentative,
      }),
    ),
  )
  const title = wordsFor(officeLocale(), "neighbours")("share.calendarName", { office: office.name }).trim()
  return {
    title,
    names: people.map(({ name }) => name),
    text: writeIcs(title, entries, { [BUSY_MARK]: utcStamp(toMinutes(now)) }),
  }
}
