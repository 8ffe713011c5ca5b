import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { storedDiet } from "./needs"
import { personPhone } from "./phone"

export type ValueRefusal = { readonly code: "name_empty" } | { readonly code: "phone_wrong"; readonly phone: string }

/**
 * Converts typed values to their stored form: the name normalised and without remarks in brackets, the phone normalised.
 * Used for whole forms and single cells.
 */
export function cleanValues<V extends { name?: string; phone?: string; diet?: string }>(
  values: V,
): Outcome<V, ValueRefusal> {
  const cleaned = { ...values }
  if (values.name !== undefined) {
    cleaned.name = splitAnnotation(values.name).name
    if (cleaned.name === "") return refuse({ code: "name_empty" })
  }
  if (values.phone !== undefined) {
    const read = personPhone(values.phone)
    if (!("phone" in read)) return refuse({ code: "phone_wrong", phone: values.phone })
    cleaned.phone = read.phone
  }
  if (values.diet !== undefined) cleaned.diet = storedDiet(values.diet)
  return accept(cleaned)
}
