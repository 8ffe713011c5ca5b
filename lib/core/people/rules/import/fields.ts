import type { FieldSpec } from "@/lib/kernel/sheets/sheet"
import { type FieldName, fieldOf, LISTED_FIELDS } from "../../schema/fields"

/** Columns that are no field of their own: the field they belong to, and their headings. */
const PARTS = {
  unitAndPost: {
    of: "post",
    headings: [
      "工作单位及职务",
      "单位及职务",
      "单位职务",
      "工作单位和职务",
      "单位和职务",
      "工作单位、职务",
      "现工作单位及职务",
    ],
  },
  /** The part of a name beside the family name. */
  givenName: { of: "name", headings: ["名", "Given name", "First name", "Forename"] },
} as const satisfies Record<string, { of: FieldName; headings: readonly string[] }>
type Part = keyof typeof PARTS
export const isPart = (column: string): column is Part => Object.hasOwn(PARTS, column)

/** A column of a list: a field of a person, or a part of one. */
export type ImportField = FieldName | Part

/** Headings of the other column of such lists. They name people where no column has whole names. */
const FAMILY_NAME = ["姓", "姓氏", "Family name", "Last name", "Surname"]

/** The possible columns of a list, in display order. */
export const IMPORT_FIELDS: readonly ImportField[] = LISTED_FIELDS.filter((name) => fieldOf(name).headings).flatMap(
  (name): ImportField[] => [
    name,
    ...Object.keys(PARTS)
      .filter(isPart)
      .filter((part) => PARTS[part].of === name),
  ],
)

/** The headings of a column. A whole name is preferred to a family name. */
function headingsOf(field: ImportField): readonly string[] {
  if (isPart(field)) return PARTS[field].headings
  const headings = fieldOf(field).headings ?? []
  return field === "name" ? [...headings, ...FAMILY_NAME] : headings
}

/** Headings that contain a name of the field and mean something else. */
const UNLESS: Partial<Record<ImportField, readonly string[]>> = {
  category: ["身份证", "证件"],
  name: ["单位", "酒店", "会议", "会场", "紧急", "类型", "类别", "人数", "填写人", "提交"],
  phone: ["紧急"],
}

export const PEOPLE_FIELDS: readonly (FieldSpec & { key: ImportField })[] = IMPORT_FIELDS.map((key) => ({
  key,
  synonyms: headingsOf(key),
  required: key === "name",
  unless: UNLESS[key],
}))

/** Columns that only the directory keeps, as further numbers of a person. */
const OFFICE_PHONES = [
  {
    key: "officePhone",
    synonyms: [
      "办公电话",
      "办公室电话",
      "座机",
      "固定电话",
      "固话",
      "单位电话",
      "办公号码",
      "Office phone",
      "Landline",
    ],
    unless: ["手机", "移动", "家庭", "住宅", "紧急"],
  },
  {
    key: "extension",
    synonyms: ["内线", "内线电话", "内线号码", "分机", "Extension"],
    unless: ["手机", "移动", "电话"],
  },
] as const satisfies readonly FieldSpec[]
export const OFFICE_PHONE_KEYS = OFFICE_PHONES.map(({ key }) => key)
export const isOfficePhone = (column: string): boolean => OFFICE_PHONES.some(({ key }) => key === column)
export const WITH_OFFICE_PHONES: readonly FieldSpec[] = [...PEOPLE_FIELDS, ...OFFICE_PHONES]

/** The maximum length of other cells. */
const CELL_LIMIT = 200

/** The maximum length of a cell in this column. */
export function limitOf(column: ImportField): number {
  const { kind, limit } = fieldOf(isPart(column) ? PARTS[column].of : column)
  return kind === "line" || kind === "paragraph" ? (limit ?? CELL_LIMIT) : CELL_LIMIT
}

/** The fields of a person that a column contains. */
export function filledBy(column: string): readonly FieldName[] {
  if (isPart(column)) return [PARTS[column].of]
  if (column === "remark") return ["remark", "diet", "wheelchair", "nearExit", "companions"]
  return LISTED_FIELDS.filter((name) => name === column)
}
