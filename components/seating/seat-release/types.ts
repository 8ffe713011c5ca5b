import type { Unreadable } from "@/lib/kernel/frozen"
import type { Outcome } from "@/lib/kernel/outcome"
import type { NotSaved } from "@/lib/kernel/saving"
import type { ReleaseRefusal } from "@/lib/seating/schema/release"
import type { SeatsApproved } from "@/lib/workflows/publishing/store/release"

type Refused =
  | ReleaseRefusal
  | { readonly code: "bad_input"; readonly fields: readonly string[] }
  | { readonly code: "not_signed_in" | "too_much_waiting" | "took_too_long" }
  | Unreadable
  | NotSaved
type Takes<I, T = { number: number }> = (input: I) => Promise<Outcome<T, Refused>>

export type ReleaseActions = {
  submit: Takes<{ eventId: string; planId: string; revision: number; note?: string }>
  check: Takes<{ releaseId: string; anyway?: boolean; read?: number }>
  approve: Takes<{ releaseId: string; anyway?: boolean }, SeatsApproved>
  giveBack: Takes<{ releaseId: string; reason: string }>
  withdraw: Takes<{ releaseId: string }>
}

/** The data of the open release that its buttons need. */
export type OpenReleaseProps = { id: string; number: number; status: "SUBMITTED" | "CHECKED" }
