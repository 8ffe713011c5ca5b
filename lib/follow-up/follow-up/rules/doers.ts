import type { Item, StepKind, Who, WholeItem } from "../schema/item"

/** The steps by which an owner or a helper has had a hand in the work. */
const WORK: readonly StepKind[] = ["accept", "progress", "assist", "done"]

type Named = { readonly personId: string | null; readonly name: string }

/** Where one of the two is not tied to a person of the directory, the same name counts as the same person. */
export const isSamePerson = (who: Named, other: Named): boolean =>
  who.personId !== null && other.personId !== null
    ? who.personId === other.personId
    : other.name !== "" && who.name === other.name

/** Whether somebody is the owner of an item, or a person who helps with it. */
export const hasPartIn = (who: Named, item: Pick<Item, "ownerId" | "owner" | "helpers">): boolean =>
  [{ personId: item.ownerId, name: item.owner }, ...item.helpers.filter(({ personId }) => personId !== null)].some(
    (doer) => isSamePerson(who, doer),
  )

/**
 * Whether somebody did an item themselves: as its owner or helper, now or while work was reported, or by reporting it done. The
 * trigger guard_closing says the same in the database.
 */
export function isDoer(who: Who, item: WholeItem): boolean {
  const report = item.steps.findLast(({ kind }) => kind === "done")
  return (
    hasPartIn(who, item) ||
    item.steps.some(
      ({ kind, ownerId, owner }) => WORK.includes(kind) && isSamePerson(who, { personId: ownerId, name: owner }),
    ) ||
    (who.userId !== null && report?.byUserId === who.userId) ||
    (who.personId !== null && report?.byPersonId === who.personId)
  )
}
