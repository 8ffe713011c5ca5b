import { importEventPeople } from "@/lib/core/people/store/import"
import { followingAbsences } from "./absences"

/** `importEventPeople` with the nouns listening. It runs in another process, which a listener of the action would not reach. */
export const importPeople = followingAbsences(importEventPeople)
