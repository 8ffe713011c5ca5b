import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import { mainPhone } from "@/lib/core/imports/rules/kinds/phone"
import { leavesBlank } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { KEEP } from "@/lib/core/imports/schema/preview"
import { saysAway } from "@/lib/core/names/rules/behind"
import { groupedBy } from "@/lib/kernel/grouped"
import { remarksOnline } from "@/lib/kernel/joining/words"
import { phrases } from "@/lib/kernel/listed"
import { isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import { CATEGORIES, type Category, type PersonValues } from "../../schema"
import { FIELD_NAMES, type FieldName } from "../../schema/fields"
import { offeredCategories } from "../categories"
import { isMasked } from "../masked-phone"
import { dietInRemark, needsFrom } from "../needs"
import { categoryIn } from "./category"
import { type Complain, NO_NAME, type ReadName, readEthnicity, readName, readNeed, readPresidiumDuty } from "./cells"
import type { PersonRow } from "./columns"
import { dutyBehind, dutyNamed } from "./duty"
import { headingOf } from "./headings"
import { joinNameParts, spellingBySurname } from "./name-parts"
import type { UnitContact } from "./placeholder-text"
import { kindOfWord } from "./words"
import { joinNeeds, needsWrittenIn } from "./written-needs"

/** One person of a file. A row that names several has an entry for each. */
export type Entry = {
  readonly row: PersonRow
  readonly values: PersonValues
  /** The fields of which the file speaks. Other fields are never changed. */
  readonly given: Set<FieldName>
  /** Their numbers beside the one in `values`. */
  readonly furtherPhones: readonly string[]
  /** What the row says of them alone, and no field takes. It is kept beside the row's kept columns. */
  readonly kept: KeptColumns
  /** Their 工作单位及职务, where another column has given the post. */
  readonly secondPost: string
  /** The file says that they do not come. */
  readonly isAway: boolean
  /** "García Álvarez, José", if the file gives a surname that the name alone would not be sorted by. */
  readonly sortAs?: string
  /** A remark or an extra column gives their diet in words. */
  namesDiet?: boolean
  /** Set for a place that a unit holds without a name: the contact that is written beside it. */
  readonly placeholder?: UnitContact
  /** An address, a number or the user says that another row is this person. */
  isProvenDouble?: boolean
  /** The further rows of this person, which were joined to this one. */
  doubles?: readonly Entry[]
}

/** The category of those for whom the file names none. With `isStated` the preview says so, and offers the others. */
type Usual = { readonly category: Category; readonly isStated?: boolean; readonly assembly?: Assembly }

/** Under this heading a record keeps what stands in brackets behind its name. */
export const BESIDE_NAME = "姓名附注"

/** The needs that are found in a remark. */
export const NEEDS: readonly FieldName[] = ["diet", "wheelchair", "nearExit", "companions"]

/** A line of text says only what stands in it: it clears nothing, and its place is nobody's number. */
export const isLine = ({ line }: PersonRow): boolean => line.problems !== undefined

function givenBy(row: PersonRow): Set<FieldName> {
  const isLeftOut = (field: string): boolean => row.problems.some((problem) => problem.field === field)
  // A number that cannot be read does not replace the one that is known.
  const speaksOf = (field: FieldName | "unitAndPost"): boolean =>
    row.values[field] !== undefined || (!isLine(row) && row.hasColumn(field) && !isLeftOut(field))
  const given = new Set(FIELD_NAMES.filter(speaksOf))
  const hasMasked = row.source.columns.some(({ use }, at) => use === "phone" && isMasked(textOf(row.line.cells[at])))
  if (hasMasked && row.values.phone === undefined) given.delete("phone")
  if (speaksOf("unitAndPost")) given.add("post")
  if (given.has("remark")) for (const field of NEEDS) if (!isLeftOut(field)) given.add(field)
  if (given.has("accessNeeds"))
    for (const field of ["wheelchair", "nearExit"] as const) if (!isLeftOut(field)) given.add(field)
  if (!isLine(row)) given.add("category").add("listNumber")
  if (row.hasColumn("listNumber") && row.values.listNumber === undefined) given.delete("listNumber")
  return given
}

/** Where nothing names the category, a heading may: 列席人员姓名, or 工作组. */
function categoryOf(row: PersonRow, usual: Usual): Category {
  const { values, above } = row
  const isOfStaff = values.groupName?.isOfStaff && !above.some((text) => /代表(?!大会)/u.test(text))
  const ofHeading = isOfStaff ? "STAFF" : categoryIn(values.name?.heading ?? "")
  const assumed = values.category ?? (ofHeading === "DEPUTY" ? null : ofHeading) ?? usual.category
  if (values.category || !usual.isStated) return assumed
  const options = offeredCategories(usual.assembly, [assumed]).map((id) => ({
    id,
    label: { word: `people.category.${id}` },
  }))
  const key = `category:${row.line.place.sheet}:${assumed}`
  const answer = row.ask("category", { key, code: "category", options, assumed, lasting: [] }, values.name?.text)
  return CATEGORIES.find((category) => category === answer) ?? assumed
}

function nameOf(row: PersonRow, at: number, complain: Complain): ReadName {
  const named = row.values.name
  const written = named?.names[at]
  if (!named || written === undefined || row.problems.some(({ code }) => code === "line_without_name")) return NO_NAME
  const isOnlyPart = !(row.values.givenName && row.values.familyName) && leavesBlank(row, "name")
  const isGuessed = named.names.length > 1 || (named.heading === "" && !isLine(row))
  if (isGuessed && kindOfWord(joinNameParts(written, row.values)) !== "name")
    complain("name", "unsure_name", "warning", { value: written.slice(0, 60) })
  return readName(isOnlyPart ? written : joinNameParts(written, row.values), complain)
}

/** The post, and the duties that stand in their own column, behind the post or the name, or in the remark. */
function dutiesOf(row: PersonRow, at: number, named: ReadName, category: Category, complain: Complain) {
  const { post: posts, unitAndPost, duty: duties, remark = "", presidiumDuty } = row.values
  const { post, duty: behindPost } = dutyBehind(posts?.[at] ?? unitAndPost?.[at] ?? named.post, category)
  const marked = behindPost || dutyNamed(named.annotation, category) || dutyNamed(remark, category)
  // A column such as 大会职务 may hold duties in the presidium beside those in a delegation.
  const parts = (duties?.[at] ?? "").split(/[、，,；;/兼]/u)
  const inPresidium = row.hasColumn("presidiumDuty") ? [] : parts.filter((part) => /主席团|常务主席/u.test(part))
  const inGroup = inPresidium.length > 0 ? parts.filter((part) => !inPresidium.includes(part)).join(" ") : duties?.[at]
  // Without a column of duties, 职务 may hold nothing but the duty. A deputy gets it only when they are new.
  const duty = inGroup || marked || (row.hasColumn("duty") && !isLine(row) ? "" : dutyNamed(post, category))
  return { post, duty, marked, presidiumDuty: presidiumDuty ?? readPresidiumDuty(inPresidium.join(), complain) }
}

/** The needs that stand outside their own columns, and not under one of the headings in `except`. */
function furtherNeeds(
  { source: { columns }, line, values }: PersonRow,
  except: readonly string[] = [],
): ReturnType<typeof needsWrittenIn> {
  const cells = columns.flatMap(({ use, heading }, at) =>
    (use === KEEP && !except.includes(heading)) || (use === "remark" && values.remark)
      ? [{ heading, text: textOf(line.cells[at]), follows: columns[at - 1]?.use }]
      : [],
  )
  return needsWrittenIn(cells)
}

/** Reads the diet again without the columns that turn out to hold a choice of dish. */
export function leaveDishesOutOfDiet(entry: Entry, headings: readonly string[]): void {
  if (!entry.namesDiet || headings.length === 0) return
  const { row, values, given } = entry
  const { diet } = furtherNeeds(row, headings)
  const own = row.values.diet ?? ""
  values.diet = (diet ? readNeed(joinNeeds(own, diet), () => {}) : own) || dietInRemark(values.remark)
  entry.namesDiet = diet !== ""
  if (diet === "" && !givenBy(row).has("diet")) given.delete("diet")
}

/** `position`: among the people of its sheet. `awayAbove`: the word of a line above it, such as 请假. */
function entryOf(row: PersonRow, at: number, position: number, usual: Usual, awayAbove: string): Entry {
  const cells = row.values
  const complain: Complain = (...problem) => row.note(...problem)
  const named = nameOf(row, at, complain)
  const category = categoryOf(row, usual)
  const groupName = cells.groupName?.name ?? ""
  const { marked, post, duty, presidiumDuty } = dutiesOf(row, at, named, category, complain)
  const { annotation } = named
  const isMarked = annotation !== "" && dutyNamed(annotation, category) === "" && !groupName.includes(annotation)
  const away = isMarked && saysAway(annotation) ? annotation : awayAbove
  if (isMarked && away !== annotation) complain("name", "annotation_dropped", "warning", { annotation })
  if (away !== "") complain("name", "marked_away", "warning", { annotation: away })
  const numbers = cells.phone?.[at] ?? []
  const phone = mainPhone(numbers) ?? ""
  const remark = cells.remark ?? ""
  const isOnlineByRemark = remarksOnline(remark)
  // Under a congress's rules only codes are read from the remark.
  const further = ASSEMBLIES[usual.assembly ?? "congress"].followsCongressRules ? null : furtherNeeds(row)
  const allOf = (field: "diet" | "accessNeeds"): string =>
    further?.[field] ? readNeed(joinNeeds(cells[field] ?? "", further[field]), complain) : (cells[field] ?? "")
  const accessNeeds = allOf("accessNeeds")
  const needs = needsFrom(`${remark};${accessNeeds}`)
  const values: PersonValues = {
    post,
    duty,
    groupRole: cells.groupRole ?? null,
    presidiumDuty,
    name: named.name,
    sex: cells.sex?.[at] ?? named.sex,
    ethnicity: readEthnicity(cells.ethnicity?.[at] ?? "") || named.ethnicity,
    category,
    groupName,
    unit: cells.unit?.[at] ?? "",
    phone,
    email: cells.email?.[at] ?? "",
    listNumber: (cells.name?.names.length === 1 ? cells.listNumber : undefined) ?? position,
    rank: cells.rank?.[at] ?? null,
    executiveGroup: cells.executiveGroup ?? "",
    tableName: cells.tableName ?? "",
    honorific: cells.honorific ?? "",
    attendsOnline: cells.attendsOnline ?? isOnlineByRemark,
    diet: allOf("diet") || dietInRemark(remark),
    accessNeeds,
    wheelchair: cells.wheelchair ?? (!row.hasColumn("wheelchair") && needs.wheelchair),
    nearExit: cells.nearExit ?? (!row.hasColumn("nearExit") && needs.nearExit),
    companions: cells.companions ?? (row.hasColumn("companions") ? 0 : needs.companions),
    remark,
  }
  const given = givenBy(row)
  if (isOnlineByRemark) given.add("attendsOnline")
  if (further?.diet) given.add("diet")
  if (further?.accessNeeds) given.add("accessNeeds").add("wheelchair").add("nearExit")
  if (marked !== "" || (category === "STAFF" && given.has("post") && !isLine(row))) given.add("duty")
  const furtherPhones = [...new Set([...numbers, ...(cells.officePhone ?? [])])].filter((other) => other !== phone)
  const isAway = away !== "" || row.line.problems?.some(({ code }) => code === "marked_away") === true
  // What stands behind the name or the post gives way to a column that says otherwise.
  const overruled = [
    named.post !== "" && !values.post.includes(named.post) && named.post,
    named.ethnicity !== values.ethnicity && named.ethnicity,
    named.sex !== null && named.sex !== values.sex && (named.sex === "MALE" ? "男" : "女"),
    !values.duty.includes(marked) && marked,
  ]
  const beside = phrases([isMarked ? annotation : "", ...overruled.map((text) => text || "")], "zh-CN")
  const kept = beside === "" ? [] : [{ heading: BESIDE_NAME, text: beside }]
  const secondPost = cells.post?.[at] === undefined ? "" : (cells.unitAndPost?.[at] ?? "")
  const sortAs = spellingBySurname(named.name, cells)
  return { row, values, sortAs, given, furtherPhones, kept, secondPost, isAway, namesDiet: Boolean(further?.diet) }
}

function awayIn(text: string): string {
  const heading = text === "" ? null : headingOf(text)
  return heading?.field === "away" ? heading.value : ""
}

/** The people of a file in its order, also those of rows with errors. */
export function entriesOf(rows: readonly PersonRow[], usual: Usual): Entry[] {
  const sheets = [...groupedBy(rows, ({ line }) => line.place.sheet)].sort(([a], [b]) => a - b)
  return sheets.flatMap(([, own]) => {
    const entries: Entry[] = []
    let above = { group: "", away: "" }
    for (const row of own) {
      const { group, cells, problems = [] } = row.line
      if (group !== above.group) above = { group, away: awayIn(group) }
      const texts = cells.filter((cell) => !isBlank(cell)).map(textOf)
      const away = texts.length === 1 ? awayIn(texts.join()) : ""
      if (away !== "") above = { group, away }
      if (away !== "" || texts.every((text) => /^\s*:?-{3,}:?\s*$/.test(text))) {
        row.note(null, away === "" ? "row_note" : "row_group", "note")
        row.settle("skipped")
        continue
      }
      // A running number never stops its row, also when it is a formula without a result.
      const others = row.problems.filter(({ field }) => field !== "listNumber")
      row.problems.splice(0, row.problems.length, ...problems, ...others)
      const first = entries.length
      for (let at = 0; at < (row.values.name?.names.length ?? 1); at++)
        entries.push(entryOf(row, at, entries.length + 1, usual, above.away))
      const names = entries.slice(first).map(({ values }) => values.name)
      if (!row.isStopped && names.join() !== row.values.name?.text) row.show("name", names)
    }
    return entries
  })
}
