import type { Reporting, Responder } from "@/lib/core/contracts/change"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { withoutBars } from "@/lib/core/presence/rules/bars"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { supposeAway } from "@/lib/core/presence/store/say"
import { respondersTo } from "@/lib/workflows/publishing/queries/responders"
import { keptAmong } from "@/lib/workflows/publishing/store/kept-answers"
import { stateOf } from "../queries/work-out"
import { followAbsence, takeBack } from "./absences"
import { announce, type Done, writingIn } from "./announce"

/** Places on the list of one event. */
export type Places = { readonly eventId: string; readonly ids: readonly string[] }

/**
 * Frees what these people hold, before they are taken off the list or after their death. To the modules, they are absent from the
 * whole event. The next version tells them only that they are off the list.
 */
export async function peopleGo(reporting: Reporting, { eventId, ids }: Places): Promise<void> {
  const writing = await writingIn(reporting, eventId)
  if (!writing) return
  const { tx, event } = writing
  const { state } = await stateOf(event, tx)
  const before = { ...state, presence: withoutBars(state.presence, ids) }
  const wanted = new Set(ids)
  const people = state.participants.filter(({ id }) => wanted.has(id))
  const going = new Set(people.map(({ id }) => id))
  const holders = new Map<Responder, ReadonlySet<string | null>>()
  for (const [, responder] of respondersTo(new Set(["absent"])))
    holders.set(
      responder,
      new Set(responder.comparesAll ? [people[0]?.id ?? null] : await responder.holders?.({ event, before }, tx)),
    )
  const all: Done = { parts: [], told: [] }
  await supposeAway({ ...writing, actor: reporting.actor }, [...going], async () => {
    const after = { ...state, presence: withoutBars(await presenceOf(eventId, tx), ids) }
    for (const person of people) {
      const isAsked = (responder: Responder): boolean => holders.get(responder)?.has(person.id) ?? false
      if (![...holders.keys()].some(isAsked)) continue
      const absent = { person, scope: WHOLE_EVENT, substituteId: null, before, after, alsoGoing: going }
      const done = await followAbsence(writing, absent, { area: "removal", key: person.id }, isAsked)
      all.parts.push(...done.parts)
      all.told.push(...done.told.filter(({ id }) => !going.has(id)))
    }
  })
  await announce(reporting, writing, all)
}

/** Gives those of these people who have been on the list before what they held then. */
export async function peopleReturned(reporting: Reporting, { eventId, ids }: Places): Promise<void> {
  const places = ids.map((key) => ({ area: "removal" as const, key }))
  if (await keptAmong(reporting.tx, eventId, places)) await takeBack(reporting, eventId, places)
}
