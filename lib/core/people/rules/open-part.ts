import type { PersonValues } from "../schema"
import { BLANK_PERSON, FIELD_NAMES, fieldOf } from "../schema/fields"

const HIDDEN = FIELD_NAMES.filter((name) => !fieldOf(name).open)

/**
 * The person without personal data. For actors who may not see it (`maySeePersonalData`), for pages that do not need
 * it, and for published versions. Only fields marked `open` are kept.
 */
export function openPart<P extends Partial<PersonValues>>(person: P): P {
  const blanks = HIDDEN.filter((name) => name in person).map((name) => [name, BLANK_PERSON[name]])
  return { ...person, ...Object.fromEntries(blanks) }
}
