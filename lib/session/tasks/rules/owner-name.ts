import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { Participant } from "@/lib/core/people/schema"

/** The names of those who own tasks without attending, by participation id. */
export type OwnersPart = { readonly unlistedOwners?: Readonly<Record<string, string | undefined>> }

/** The name of a task's owner, whether or not they attend; "" without one. */
export const ownerNameIn = (
  { plan, unlistedOwners }: OwnersPart & { readonly plan: { readonly participants: readonly Participant[] } },
  id: string | null,
): string => listedAs(plan.participants, id)?.name ?? unlistedOwners?.[id ?? ""] ?? ""
