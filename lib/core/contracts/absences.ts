import { AsyncLocalStorage } from "node:async_hooks"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"

/** The transaction in which somebody's absence begins or ends, and who has caused that. */
export type Reporting = { readonly tx: Tx; readonly actor: Actor; readonly now: Date }

/** Places on the list of one event. */
export type Places = { readonly eventId: string; readonly ids: readonly string[] }

/** An absence from the whole office. `id`: its hold. */
export type TimeAway = { readonly id: string; readonly personId: string; readonly from: Date; readonly to: Date }

/** A place on the list goes from one delegation or work group to another. Null: none. */
export type Regrouping = { readonly id: string; readonly from: string | null; readonly to: string | null }

/** What the stores report that write an absence or another delegation. They come before the nouns that answer, and so cannot ask them. */
export type AbsenceListener = {
  /** The approval of this row of Presence has been written. */
  leaveBegan(reporting: Reporting, presenceId: string): Promise<void>
  /** The approval is about to end. */
  leaveEnds(reporting: Reporting, presenceId: string): Promise<void>
  /** These people are about to be taken off the list, or have died. */
  peopleGo(reporting: Reporting, places: Places): Promise<void>
  /** That has been taken back. */
  peopleReturned(reporting: Reporting, places: Places): Promise<void>
  /** These people of a published event have another delegation now. `withDuty`: the ids of those whose duty has changed with it. */
  peopleRegrouped(
    reporting: Reporting,
    regrouped: {
      readonly eventId: string
      readonly moves: readonly Regrouping[]
      readonly withDuty: readonly string[]
    },
  ): Promise<void>
  timeAwayBegan(reporting: Reporting, away: TimeAway): Promise<void>
  timeAwayEnded(reporting: Reporting, holdId: string): Promise<void>
}

const listening = new AsyncLocalStorage<AbsenceListener>()

/** Lets `listener` hear of the absences that `work` writes. */
export const listenToAbsences = <T>(listener: AbsenceListener, work: () => T): T => listening.run(listener, work)

/** Undefined where the caller asks the nouns itself, as the desk for late changes does. */
export const absenceListener = (): AbsenceListener | undefined => listening.getStore()
