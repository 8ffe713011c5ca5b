import type { WorkArea } from "@/lib/core/findings/schema/areas"
import type { ShownPhase } from "@/lib/core/meeting-state/rules"
import type { DutyRole } from "@/lib/day/duty/schema"
import type { Interval } from "@/lib/kernel/interval"
/** A meeting of the published version. Instants are minutes since the epoch. */
export type BoardMeeting = Interval & {
  readonly id: string
  readonly title: string
  readonly shown: ShownPhase
  /** While it is called from a run sheet: its step, and the end that is expected. */
  readonly run?: { readonly step: string; readonly end: number }
  /** Minutes by which the overrun of another meeting delays it. */
  readonly delayed?: number
}

/** 调度看板: the day at one moment. */
export type CommandNews = {
  readonly now: number
  readonly published: boolean
  readonly rooms: readonly {
    readonly id: string
    readonly name: string
    readonly current?: BoardMeeting
    readonly next?: BoardMeeting
  }[]
  /** Meetings with a register that run or are about to: members in the room, and chairs, speakers and people of the rostrum who are not. */
  readonly doors: readonly {
    readonly id: string
    readonly title: string
    readonly inside: number
    readonly due: number
    readonly missing: readonly string[]
  }[]
  readonly duty: readonly {
    readonly role: DutyRole
    readonly held: string
    readonly next: string
    readonly nextAt: number | null
    readonly late: boolean
  }[]
  /** Without what happened and to whom: the board hangs on a wall. */
  readonly incidents: readonly {
    readonly id: string
    readonly title: string
    readonly place: string
    readonly began: number
    readonly handler: string
    readonly reportBy: number | null
  }[]
  readonly overdue: {
    readonly count: number
    readonly first: readonly { readonly id: string; readonly title: string; readonly owner: string }[]
  }
  /** The next meeting, with its areas that are red or amber. */
  readonly readiness: {
    readonly id: string
    readonly title: string
    readonly from: number
    readonly areas: readonly {
      readonly area: WorkArea
      readonly red: boolean
      readonly count: number
      /** The checks that have found something, gravest first. */
      readonly checks: readonly string[]
      readonly owner: string
    }[]
  } | null
}

/** Milliseconds between the answer to a board and its next question. */
export const COMMAND_PAUSE = 700
