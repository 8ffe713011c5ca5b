import { DECLINES } from "@/lib/core/meetings/rules/sign-ups"
import { groupedBy } from "@/lib/kernel/grouped"
import { saysNone } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { GUEST_LIST_LIMITS } from "../../schema"
import { spellingKey } from "../partners"

const PARTY_HEADING =
  /^(?:(?:party|household|couple|booking|invitation|invite)(?: name)?|family)(?: ?(?:id|no\.?|number|ref\.?|reference|code|group|#))?$|^(?:家庭|同行)(?:编号|名称|组)?$/i
/** Politics, sides of a wedding and states of an invitation. */
const NO_PARTY =
  /^(?:labou?r|lab|conservatives?|con|tory|(?:liberal |social )?democrat(?:s|ic)?|lib ?dems?|republicans?|liberals?|greens?|independent|reform|snp|ndp|gop|cdu|spd|[dri]|bride|groom|both|(?:not )?sent|pending|confirmed|paid|day|evening|e-?mail|post)(?: party)?$/i

/** Equal for the cells of one party. "" for a cell that names none. */
export const partyKey = (text: string): string => (saysNone(text) ? "" : spellingKey(text))

/** For each cell that names a party, the number of cells that name it. */
function sizesOf(cells: readonly string[]): number[] {
  const sets = groupedBy(cells.map(partyKey).filter(Boolean), (key) => key)
  return [...sets.values()].flatMap((set) => set.map(() => set.length))
}

const fitsTable = (size: number): boolean => size > 1 && size <= GUEST_LIST_LIMITS.party
const isMostly = <Item>(items: readonly Item[], fits: (item: Item) => boolean): boolean =>
  items.filter(fits).length * 2 > items.length

export const hasSmallSet = (cells: readonly string[]): boolean => sizesOf(cells).some(fitsTable)
export const hasLargeSet = (cells: readonly string[]): boolean =>
  sizesOf(cells).some((size) => size > GUEST_LIST_LIMITS.party)

/** Small numbers are sizes, unless they count up through the file. */
const areSizes = (cells: readonly string[]): boolean =>
  cells.every((text) => /^\d+$/.test(text) && Number(text) <= GUEST_LIST_LIMITS.party) &&
  (new Set(cells).size < 2 || cells.some((text, at) => Number(text) < Number(cells[at - 1] ?? 0)))

/** Whether a column says who sits together. `cells`: those with a text, in the order of the file. */
export const holdsParties = (heading: string, cells: readonly string[]): boolean =>
  PARTY_HEADING.test(heading) &&
  hasSmallSet(cells) &&
  isMostly(sizesOf(cells), (size) => size <= GUEST_LIST_LIMITS.party) &&
  !areSizes(cells) &&
  !isMostly(cells, (text) => NO_PARTY.test(text) || DECLINES.test(text) || (!/\d/.test(text) && yesOrNo(text) !== null))

/** What a column of groups is proposed as. Null: its groups are too large or too few to be parties. */
export function proposeGroupUse(cells: readonly string[]): "party" | "group" | null {
  const sizes = sizesOf(cells)
  const count = new Set(cells).size
  if (count < 3 || !isMostly(sizes, (size) => size >= 2 && size <= 4)) return null
  return count >= 5 && isMostly(sizes, (size) => size === 2) ? "party" : "group"
}
