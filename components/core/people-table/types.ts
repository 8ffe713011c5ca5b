import type { TurnAction } from "@/components/core/undo/use-history"
import type { ParticipantPatch } from "@/lib/core/people/schema"
import type { MadeStep } from "@/lib/core/undo-steps/schema"
import type { Outcome } from "@/lib/kernel/outcome"

type InEvent = { eventId: string }

/** The server actions of the list, passed in by the page. */
export type PeopleActions = {
  edit: (
    input: InEvent & { id: string; patch: ParticipantPatch },
  ) => Promise<Outcome<{ changed: number; made: MadeStep; patch: ParticipantPatch }>>
  /** The whole phone number and e-mail address of a person whose own are masked. */
  reveal: (input: InEvent & { id: string }) => Promise<Outcome<{ phone: string; email: string }>>
  /** Sets an added column for these people. The page is loaded again, for its totals. */
  fill: (input: InEvent & { ids: string[]; column: string; values: string[] }) => Promise<Outcome<{ changed: number }>>
  bulk: (input: InEvent & { ids: string[]; patch: ParticipantPatch }) => Promise<Outcome<{ changed: number }>>
  /** Undo and redo. */
  turn: TurnAction
  remove: (input: InEvent & { ids: string[] }) => Promise<Outcome<{ removed: number }>>
}
