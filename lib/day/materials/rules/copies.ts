import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import type { CopyDeed, CopyStanding } from "../schema/desk"

export const copyNumberText = (number: number): string => String(number).padStart(3, "0")

/** What the label of a copy holds. Capitals and digits, which a hand scanner can type past an input method. */
export const copyCode = (paper: number, copy: number): string => `CL${paper}N${copyNumberText(copy)}`

/** The number of a copy of this paper, as it was typed or scanned. Refusals: copy_code_unknown, copy_of_other_paper. */
export function copyNumberIn(typed: string, paper: number): Outcome<number> {
  const plain = typed.normalize("NFKC").trim()
  const [, ofPaper, digits] = /^(?:CL(\d{1,3})N|第|No\.?)? ?(\d{1,4}) ?号?$/i.exec(plain) ?? []
  if (digits === undefined) return refuse({ code: "copy_code_unknown" })
  if (ofPaper !== undefined && Number(ofPaper) !== paper)
    return refuse({ code: "copy_of_other_paper", paper: Number(ofPaper) })
  return accept(Number(digits))
}

/** Without spaces, and without what tells namesakes apart. */
const bareName = (name: string): string => name.normalize("NFKC").replace(/\(.*|\s/g, "")

export const isBroughtByOther = ({ name }: CopyStanding, { by }: CopyDeed): boolean =>
  by !== "" && bareName(by) !== bareName(name)

/** These refusals are doubts: the same deed is taken when it is `sure`. */
export const isDoubt = ({ code }: Refusal): boolean => code === "copy_of_another" || code === "copy_not_out"

function objectionTo(deed: CopyDeed, copy: CopyStanding): Refusal | null {
  const { number, name } = copy
  if (name === "") return { code: "copy_is_spare", number }
  if (deed.kind === "out") return copy.out && !copy.back ? { code: "copy_out_already", number, name } : null
  if (copy.back && deed.kind !== "undoBack") return { code: "copy_back_already", number, name }
  if (deed.kind !== "back" || deed.sure) return null
  if (isBroughtByOther(copy, deed)) return { code: "copy_of_another", number, name, by: deed.by }
  return copy.out ? null : { code: "copy_not_out", number, name }
}

const AFTER = {
  out: { out: true, back: false },
  back: { out: true, back: true },
  undoOut: { out: false, back: false },
  undoBack: { back: false },
} as const

/**
 * The copies that a deed changes, as they will be. The same rule runs on the phone and on the server. Refusals: no_such_copy,
 * and for a single copy copy_is_spare, copy_out_already, copy_back_already, copy_of_another, copy_not_out.
 */
export function judgeDeed<Copy extends CopyStanding>(copies: readonly Copy[], deed: CopyDeed): Outcome<Copy[]> {
  const byNumber = new Map(copies.map((copy) => [copy.number, copy]))
  const changed: Copy[] = []
  for (const number of new Set(deed.numbers)) {
    const copy = byNumber.get(number)
    if (!copy) return refuse({ code: "no_such_copy", number, last: copies.at(-1)?.number ?? 0 })
    const objection = objectionTo(deed, copy)
    if (objection && deed.numbers.length === 1) return refuse(objection)
    if (!objection) changed.push({ ...copy, ...AFTER[deed.kind] })
  }
  return accept(changed)
}

/** The copies after these deeds. One that is refused changes nothing. */
export const afterDeeds = <Copy extends CopyStanding>(
  copies: readonly Copy[],
  deeds: readonly CopyDeed[],
): readonly Copy[] =>
  deeds.reduce((before, deed) => {
    const judged = judgeDeed(before, deed)
    const changed = new Map(judged.ok ? judged.value.map((copy) => [copy.number, copy]) : [])
    return before.map((copy) => changed.get(copy.number) ?? copy)
  }, copies)
