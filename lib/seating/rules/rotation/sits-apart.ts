import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { SeatingSettings } from "../../schema"

/** True when the person's seat does not depend on rotation: a head in front, or somebody who needs a certain seat. */
export const sitsApart = (
  person: Pick<Participant, "duty" | "wheelchair" | "nearExit">,
  { headsInFront, deputyHeadsNext }: Pick<SeatingSettings, "headsInFront" | "deputyHeadsNext">,
): boolean =>
  person.wheelchair ||
  person.nearExit ||
  (headsInFront && (isHead(person) || (deputyHeadsNext && isDeputyHead(person))))
