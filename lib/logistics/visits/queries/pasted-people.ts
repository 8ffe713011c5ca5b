import { runAside } from "@/lib/platform/aside"
import { isShortText } from "@/lib/platform/short-text"
import { pastedPeople } from "../rules/pasted-people"

/** @public The worker process imports it by name. */
export const readPeopleHere = async (text: string): Promise<ReturnType<typeof pastedPeople>> => pastedPeople(text)

export const readPeopleAside = runAside(
  "lib/logistics/visits/queries/pasted-people",
  { readPeopleHere },
  { unless: isShortText },
)
