import type { Material } from "@/lib/day/materials/schema"
import { material, numberedCopy } from "@/tests/rules/day/materials/plain"
import { cleanEvent } from "./clean-event"

/** The clean event with one paper, which its two readers have. */
export function cleanMaterials() {
  const event = cleanEvent()
  const readerIds = event.plan.participants.slice(0, 2).map(({ id }) => id)
  const versions = [{ number: 1, note: "", printed: 4, holderIds: readerIds, file: null }]
  return { ...event, presence: new Map(), materials: [material({ readerIds, versions, state: "handedOut" })] }
}

const changed =
  (change: (paper: Material) => Partial<Material>) =>
  ({ materials }: ReturnType<typeof cleanMaterials>): void => {
    materials.splice(0, 1, ...materials.map((paper) => ({ ...paper, ...change(paper) })))
  }
const inVersion = (change: object) =>
  changed(({ versions }) => ({ versions: versions.map((own) => ({ ...own, ...change })) }))
const AT = "2027-01-01T00:00:00Z"

export const MATERIAL_FAULTS = {
  material_late: changed(() => ({ state: "printed", dueOn: "2020-01-01" })),
  material_for_nobody: changed(() => ({ readerIds: [] })),
  material_too_few: inVersion({ printed: 1 }),
  material_lacking: inVersion({ holderIds: [] }),
  material_outdated: changed(() => ({ version: 2 })),
  copies_not_returned: changed(({ readerIds }) => ({
    form: "numbered",
    copies: readerIds.map((holderId, at) =>
      numberedCopy(at + 1, { holderId, outAt: AT, backAt: at === 0 ? AT : null }),
    ),
  })),
}
