import type { OwnerChoice } from "../schema"

/** The people among whom a typed line looks for its owner. An account and its only namesake count as that person. */
export function foldNamesakes(owners: readonly OwnerChoice[]): OwnerChoice[] {
  const selfId = owners.find(({ isSelf }) => isSelf)?.namesakeId
  return owners
    .filter(({ namesakeId }) => !namesakeId)
    .map((owner) => (owner.id === selfId ? { ...owner, isSelf: true } : owner))
}
