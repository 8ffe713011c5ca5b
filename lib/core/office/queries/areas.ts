import { db, type Tx } from "@/lib/platform/db"
import { type AreasOff, isNounOff, type OptionalArea } from "../schema/areas"
import { officeSettingsOf } from "./settings"

export const areasOff = async (tx: Tx = db()): Promise<AreasOff> => (await officeSettingsOf(tx)).areasOff

export const isAreaOn = async (area: OptionalArea, tx: Tx = db()): Promise<boolean> =>
  !(await areasOff(tx)).includes(area)

/** The answers of a list by noun, without those of the areas that are switched off. */
export async function answersInUse<Answer>(list: Readonly<Record<string, Answer>>): Promise<Answer[]> {
  const off = await areasOff()
  return Object.entries(list)
    .filter(([noun]) => !isNounOff(noun, off))
    .map(([, answer]) => answer)
}
