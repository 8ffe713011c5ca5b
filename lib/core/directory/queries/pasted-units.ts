import { runAside } from "@/lib/platform/aside"
import { isShortText } from "@/lib/platform/short-text"
import { findPastedUnits } from "../rules/pasted-units"

/** @public The worker process imports it by name. */
export const findUnitsHere = async (
  text: string,
  units: readonly string[],
  otherNames: ReadonlyMap<string, string>,
): Promise<ReturnType<typeof findPastedUnits>> => findPastedUnits(text, units, otherNames)

export const findUnitsAside = runAside(
  "lib/core/directory/queries/pasted-units",
  { findUnitsHere },
  { unless: isShortText },
)
