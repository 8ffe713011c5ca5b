import { nameKey } from "@/lib/core/names/rules/normalise"
import type { NamedPerson } from "../../schema/changes"
import type { Proposal, Range } from "../../schema/paste"
import type { PlaceRow } from "../../schema/place"
import type { Lookup } from "./lookup"
import type { Reply } from "./reply-lines"
import { bearersOf, type Identified, type WrittenPerson } from "./written-people"

/** `isSilent`: the place has a notice, and has not answered it. */
export type ReplyRow = Pick<
  PlaceRow,
  "id" | "unit" | "askedFor" | "name" | "state" | "isUnitPlace" | "inPlaceOf" | "hasAccepted"
> & {
  readonly isSilent: boolean
}

/** A proposal with the words that gave it. `row`: none for a new one. `name`: who holds the place afterwards. */
type Drafted = Proposal & { readonly row: ReplyRow | null; readonly name: string; readonly words: readonly Range[] }

/** The table as the replies so far would leave it. Of two replies about one place the later stands. */
export class Draft {
  /** In the order in which they were proposed. */
  readonly drafted = new Set<Drafted>()
  last: Drafted | undefined
  /** The names for which a new row is proposed. */
  readonly addedNames = new Set<string>()
  private readonly byRow = new Map<ReplyRow, Drafted[]>()
  /** Words that need no row, by line. */
  readonly understood: (Range & { line: number })[] = []

  constructor(
    readonly rows: readonly ReplyRow[],
    readonly lookup: Lookup,
  ) {}

  draftOf(row: ReplyRow): Drafted | undefined {
    return this.byRow.get(row)?.[0]
  }

  holder(row: ReplyRow): string {
    return this.draftOf(row)?.name ?? row.name
  }

  placesOf(unit: string): ReplyRow[] {
    return this.rows.filter((row) => row.isUnitPlace && row.unit === unit)
  }

  rowHolding(name: string, unit: string): ReplyRow | undefined {
    const key = nameKey(name)
    const holders = this.rows.filter((row) => nameKey(this.holder(row)) === key)
    return holders.find((row) => row.unit === unit) ?? holders.find((row) => !row.isUnitPlace && holders.length === 1)
  }

  /** The unit's head takes the place of the person in charge, and anybody else leaves it free if they can. */
  freePlace(unit: string, person?: NamedPerson): ReplyRow | undefined {
    const isFree = (row: ReplyRow): boolean =>
      this.holder(row) === "" && row.state !== "leave" && this.draftOf(row)?.options[0].kind !== "leave"
    const free = this.placesOf(unit).filter(isFree)
    const headId = this.lookup.unitNamed(unit)?.headId
    const isSecond = person !== undefined && (headId ? person.personId !== headId : person.post.includes("副"))
    return free.find(({ askedFor }) => askedFor.includes("主要") !== isSecond) ?? free[0]
  }

  understand(line: number, words: readonly Range[]): undefined {
    for (const { from, to } of words) this.understood.push({ line, from, to })
  }

  propose(next: Drafted): undefined {
    const earlier = next.row && this.draftOf(next.row)
    const isNamed = earlier?.options[0].kind === "name"
    if (isNamed && next.options[0].kind === "leave") return
    // A doubt must not cost a clear name that is not saved yet, so it is offered beside it.
    const kept = isNamed && next.doubt && !earlier.doubt ? earlier : undefined
    if (earlier && !kept) this.understand(earlier.line, earlier.words)
    if (next.row) {
      for (const replaced of this.byRow.get(next.row) ?? []) if (replaced !== kept) this.drafted.delete(replaced)
      this.byRow.set(next.row, kept ? [kept, next] : [next])
    } else this.addedNames.add(next.name)
    this.drafted.add(next)
    this.last = next
  }

  /** Somebody who has another unit's place is only a namesake. */
  withoutSeated(who: Identified): Identified {
    const isSeated = ({ personId, name }: NamedPerson): boolean =>
      personId !== null && this.rows.some((row) => this.holder(row) === name)
    const [first, ...others] = who.options.filter((person) => !isSeated(person))
    return first ? { ...who, options: [first, ...others] } : who
  }

  fullName({ name }: WrittenPerson, unit: string): string {
    return name.kind === "title" ? (bearersOf(name, unit, this.lookup)[0]?.name ?? name.text) : name.text
  }

  /** A line without a unit is about the unit whose place one of its people holds. */
  withUnit(reply: Reply): Reply {
    const names = reply.unit === "" ? reply.tokens.map(({ text }) => text) : []
    const [row, other] = this.rows.filter((each) => each.isUnitPlace && names.includes(this.holder(each)))
    return row ? { ...reply, unit: row.unit, isSure: (other ?? row).unit === row.unit } : reply
  }
}
