import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { folded } from "@/lib/core/names/rules/folded"
import { groupedBy } from "@/lib/kernel/grouped"

type Attendee = { id: string; post: string; unit: string; remark: string; kept: KeptColumns }

const TOP_TABLE = /主席台|主桌|\b(?:top|head|high) table\b|\bdais\b/iu
const BOARD_ROLE = /^(?:board|committee|council|officer)(?: (?:role|position|office|title))?$|[董理]事会职务/iu
const NEGATIVE = /^(?:n|n\/a|none|false|0|[-—–/×否无])?$|\b(?:not?|near)\b|不|靠近|台下/iu
/** In order of precedence. */
const POSTS = [
  /^(?:president|chair(?:man|woman|person)?|mayor|董事长|理事长|会长|主席|[党省市县区]委书记)$/iu,
  /^(?:ceo|chief executive(?: officer)?|(?:managing|executive) director|president.elect|副董事长|总经理|总裁|[省市县区镇校院]长)$/iu,
  /^(?:(?:vice|deputy).?(?:president|chair(?:man|woman|person)?|mayor)|(?:常务)?副(?:总经理|总裁|理事长|主席|[会省市县区镇校院]长))$/iu,
  /^(?:(?:honorary )?treasurer|cfo|财务总监)$/iu,
  /^(?:(?:honorary |general )?secretary(?:.general)?|秘书长)$/iu,
]
/** A post that people of more organisations have is their job elsewhere. */
const MOST_ORGANISATIONS = 2

function precedence(post: string): number {
  const parts = post.split(/[,，、;；/&兼]| and /u).map((part) => part.trim())
  const index = POSTS.findIndex((pattern) => parts.some((part) => pattern.test(part)))
  return index < 0 ? POSTS.length : index
}

const cellUnder = (heading: RegExp, { kept }: Attendee): string =>
  kept.find((column) => heading.test(column.heading) && !NEGATIVE.test(column.text))?.text ?? ""

const isMarked = (person: Attendee): boolean =>
  cellUnder(TOP_TABLE, person) !== "" ||
  [person.remark, ...person.kept.map(({ text }) => text)]
    .flatMap((text) => text.split(/[,，;；]/u))
    .some((text) => TOP_TABLE.test(text) && !NEGATIVE.test(text))

/** The ids of those whom the list marks for the top table, or else of the board, or else of those with leading posts, in order. */
export function proposeTopTable(people: readonly Attendee[]): string[] {
  const board = people.filter((person) => cellUnder(BOARD_ROLE, person) !== "")
  const leading = [...groupedBy(people, ({ post }) => post.toLowerCase())].flatMap(([post, holders]) =>
    precedence(post) < POSTS.length && new Set(holders.map(({ unit }) => unit)).size <= MOST_ORGANISATIONS
      ? holders
      : [],
  )
  const chosen = [people.filter(isMarked), board].find(({ length }) => length > 0) ?? leading
  const order = (person: Attendee): number =>
    Number(cellUnder(TOP_TABLE, person)) || people.length + precedence(cellUnder(BOARD_ROLE, person) || person.post)
  return chosen.sort((a, b) => order(a) - order(b)).map(({ id }) => id)
}

/** The people whom a text names, in its order. `unclear`: names that fit nobody, or several people. */
export function peopleInOrder(
  text: string,
  people: readonly { id: string; name: string }[],
): { ids: string[]; unclear: string[] } {
  const byName = groupedBy(people, ({ name }) => folded(name))
  const idOf = (name: string): string | undefined => {
    const [person, namesake] = byName.get(folded(name)) ?? []
    return namesake ? undefined : person?.id
  }
  const names = [/[\n;；]/u, /[,，、\t]/u, /(?<=\p{sc=Han})\s+/u]
    .reduce(
      (parts, separator) => parts.flatMap((part) => (idOf(part) ? part : part.split(separator))),
      [text.replace(/^ *\d+[.)、]/gmu, "")],
    )
    .map((name) => name.trim())
    .filter(Boolean)
  return { ids: [...new Set(names.flatMap((name) => idOf(name) ?? []))], unclear: names.filter((name) => !idOf(name)) }
}
