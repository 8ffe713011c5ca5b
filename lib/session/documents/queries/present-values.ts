import { deadBefore } from "@/lib/core/directory/queries/deaths"
import { assemblyOf, hasGuestList } from "@/lib/core/events/rules/assembly"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { withoutTakenOff } from "@/lib/core/people/queries/taken-off"
import { loadAbsences } from "@/lib/core/presence/queries/absences"
import { barredAbsences } from "@/lib/core/presence/queries/bars"
import { Recent } from "@/lib/kernel/recent"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { withNewcomers } from "@/lib/session/itineraries/queries/newcomers"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { Paper } from "../rules/paper"
import { hasHonorifics, inputOfPrint } from "../rules/printed/choices"
import { withoutPeople } from "../rules/without-people"
import type { DocumentInput } from "../schema"
import type { PrintedRecord } from "../schema/printed"
import { withPresentApologies } from "./apologies"
import { loadHonorifics, loadMarkedDiners } from "./diners"
import { withPresentNames } from "./present-names"

/** The newest published plan as it is printed: with those who have registered, or taken over a place, since. */
export async function withPresentPeople(event: EventHead, plan: PlanSnapshot, tx: Tx = db()): Promise<PlanSnapshot> {
  const present = hasGuestList(event)
    ? await withNewcomers(tx, event, await withPresentNames(event.id, plan, tx))
    : plan
  return withoutTakenOff(event, present, tx)
}

/** A document's paper in the office's language, without its version, author and time of printing. */
export type LoadPaper = (input: DocumentInput) => Promise<Paper>

/**
 * Adds to a plan what its documents print from today's data: deaths, apologies, meals and honorifics. Printing and the search for
 * outdated prints both use it, so they cannot disagree. Each part is read once. Callers check permissions.
 */
export function paperLoader(event: EventHead, plan: PlanSnapshot, tx: Tx = db()): LoadPaper {
  const loaded = new Recent<Promise<unknown>>(100)
  const once = <T>(key: string, load: () => Promise<T>): Promise<T> =>
    (loaded.get(key) ?? loaded.set(key, load())) as Promise<T>
  const eventId = event.id
  const { contactName: name, contactPhone: phone } = event.settings
  return async (input) => {
    const { kind, meeting } = input
    const deaths = await once("deaths", () =>
      tx.participation.findMany({ where: { eventId, person: { death: { isNot: null } } }, select: { id: true } }),
    )
    const deadIds = deaths.map(({ id }) => id)
    const dead = await once(`dead ${meeting}`, () => deadBefore(deadIds, tx, meeting))
    const isOfAllMeetings = kind === "slips" || kind === "session-lists"
    const bars =
      isOfAllMeetings || kind === "sign-in"
        ? await once("bars", () => barredAbsences({ eventIds: [eventId] }, tx))
        : null
    const barred = [...(bars?.values() ?? [])]
    const barredIds = barred.length > 0 ? (await loadAbsences(tx, eventId, meeting ?? null)).barredIds : []
    const isForDoor = kind === "session-lists" || kind === "sign-in"
    return {
      plan: withoutPeople(isForDoor ? await once("door", () => withPresentApologies(event, plan, tx)) : plan, dead),
      barred: barred.filter(({ participationId }) => isOfAllMeetings || barredIds.includes(participationId)),
      diners:
        input.marks === "none"
          ? undefined
          : await once(`diners ${meeting}`, () => loadMarkedDiners(eventId, meeting ?? "", tx)),
      honorifics: hasHonorifics(input) ? await once("honorifics", () => loadHonorifics(eventId, tx)) : undefined,
      small: isSmallMeeting(event),
      assembly: assemblyOf(event),
      contact: { name, phone },
      version: null,
      now: new Date(0),
      locale: "zh-CN",
      t: wordsFor("zh-CN", "documents"),
    }
  }
}

/** For each of these prints that has contents, the paper from which it would be printed now. */
export async function loadPapersOf(load: LoadPaper, records: readonly PrintedRecord[]): Promise<Map<string, Paper>> {
  const papers = new Map<string, Paper>()
  for (const record of records) {
    const input = inputOfPrint(record)
    if (input) papers.set(record.id, await load(input))
  }
  return papers
}
