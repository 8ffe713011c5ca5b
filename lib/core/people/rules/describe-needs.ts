import type { Translator } from "next-intl"
import type { PersonValues } from "../schema/fields"
import { fieldText } from "./field-text"
import { needsFrom } from "./needs"

type PersonNeeds = Pick<PersonValues, "diet" | "accessNeeds" | "wheelchair" | "nearExit" | "companions">

/** A person's dietary and access needs in words, "" where they have none. Both are personal data (`maySeePersonalData`). */
export function describeNeeds(person: PersonNeeds, t: Translator<"people">): { diet: string; access: string } {
  const written = needsFrom(person.accessNeeds)
  const access = [
    person.accessNeeds,
    person.wheelchair && !written.wheelchair && t("need.wheelchair"),
    person.nearExit && !written.nearExit && t("need.nearExit"),
    person.companions > 0 && t("need.companions", { count: person.companions }),
  ]
  return { diet: fieldText("diet", person.diet, t), access: access.filter(Boolean).join(" · ") }
}
