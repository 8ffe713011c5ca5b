import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import type { OptionInput, SignUpChoice } from "../schema/person-fix"

/** All options of the question to which this one belongs. For those who may change answers. */
export async function loadSignUpChoices(
  actor: Actor,
  { eventId, optionId }: OptionInput,
): Promise<Outcome<SignUpChoice[], { readonly code: "no_such_event" | "not_allowed" }>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "people")) return refuse({ code: "not_allowed" })
  const choices = await db().questionOption.findMany({
    where: { question: { eventId, options: { some: { id: optionId } } } },
    select: { id: true, label: true, places: true },
    orderBy: [{ position: "asc" }, { id: "asc" }],
  })
  return accept(choices)
}
