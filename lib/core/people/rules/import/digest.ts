import { createHash } from "node:crypto"
import type { ImportPlan } from "./plan"

/** A digest of everything a plan would write. Importing is refused when it no longer matches the preview. `more`: what the caller writes beside it. */
export function planDigest(plan: ImportPlan, more?: readonly unknown[]): string {
  const writes = {
    create: plan.create.map(({ values, personId }) => [values, personId]),
    update: plan.update.map(({ person, changes }) => [person.id, changes]),
    renumber: plan.renumber.map(({ person, listNumber }) => [person.id, listNumber]),
    groups: plan.newGroups.map(({ kind, name, shortName }) => [kind, name, shortName]),
    more,
  }
  return createHash("sha256").update(JSON.stringify(writes)).digest("hex")
}
