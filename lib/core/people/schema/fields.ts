import { z } from "zod"

export const CATEGORIES = ["DEPUTY", "OBSERVER", "INVITED", "AUDITOR", "STAFF", "PRESS", "SPEAKER"] as const
export const SEXES = ["MALE", "FEMALE"] as const
export const GROUP_ROLES = ["HEAD", "DEPUTY_HEAD", "MEMBER"] as const
const PRESIDIUM_DUTIES = ["", "常务主席", "成员", "秘书长"] as const
export const EXECUTIVE_GROUPS = ["", "一", "二", "三", "四", "五", "六"] as const
export const DIETS = ["", "halal", "vegetarian"] as const

export const NAME_LIMIT = 50
export const TEXT_LIMIT = 200
/** As long as the name of a table on a floor plan. */
const TABLE_NAME_LIMIT = 40
const HONORIFIC_LIMIT = 40
const NEEDS_LIMIT = 1000

type Field = {
  /**
   * Where the value is stored: with the person (all events), with the participation (this event), or as the person's
   * group.
   */
  owner: "person" | "participation" | "group"
  kind: "line" | "paragraph" | "number" | "tick" | "choice"
  input: z.ZodType
  /** The empty value. Readers who may not see a field get this. */
  blank: string | number | boolean | null
  /** Maximum number of characters. */
  limit?: number
  choices?: readonly string[]
  /** The choices are codes; their texts are messages `people.<field>.<code>`. */
  coded?: true
  /**
   * Visible to everybody who sees the event, including door staff. Without this, the field is personal data and hidden
   * from them.
   */
  open?: true
  /** Used by scopes, seating and conflicts: part of `Participant`, and of published versions if it is also open. */
  planned?: true
  /** Can be set for several people at once. */
  bulk?: true
  /** Column width in exported lists, in characters. */
  width: number
  keyboard?: "tel" | "email"
}

const line = (limit: number) => ({ kind: "line", limit, input: z.string().trim().max(limit), blank: "" }) as const
const number = (min: number, max: number) =>
  ({ kind: "number", limit: String(max).length, input: z.number().int().min(min).max(max), blank: 0 }) as const
const tick = { kind: "tick", input: z.boolean(), blank: false } as const
const choice = (choices: readonly string[]) =>
  ({ kind: "choice", choices, input: z.string().refine((value) => choices.includes(value)), blank: "" }) as const

const coded = (choices: readonly string[]) => ({ kind: "choice", choices, coded: true }) as const

/**
 * All fields of a person, one entry each. The form, export, the data shown to door staff, the data for rules
 * and published versions, and copying to other events all follow from this table. Every change is audited. To add a
 * field, add a column in prisma/schema/people.prisma with a migration, an entry here, its text
 * `people.fields.<field>`, and its column in rules/import/columns.ts. The migration also gives the field to the undo steps
 * that hold whole people, as 0147 does.
 */
export const FIELDS = {
  name: {
    ...line(NAME_LIMIT),
    owner: "person",
    open: true,
    planned: true,
    width: 12,
    input: z.string().trim().max(NAME_LIMIT).min(1),
  },
  sex: {
    owner: "person",
    open: true,
    planned: true,
    width: 6,
    ...coded(SEXES),
    input: z.enum(SEXES).nullable(),
    blank: null,
  },
  ethnicity: {
    ...line(20),
    owner: "person",
    open: true,
    planned: true,
    width: 9,
  },
  category: {
    owner: "participation",
    open: true,
    planned: true,
    bulk: true,
    width: 10,
    ...coded(CATEGORIES),
    input: z.enum(CATEGORIES),
    blank: "DEPUTY",
  },
  groupName: {
    ...line(NAME_LIMIT),
    owner: "group",
    open: true,
    planned: true,
    bulk: true,
    width: 20,
  },
  unit: {
    ...line(TEXT_LIMIT),
    owner: "person",
    open: true,
    planned: true,
    width: 24,
  },
  post: {
    ...line(TEXT_LIMIT),
    owner: "person",
    open: true,
    planned: true,
    width: 22,
  },
  /** As `normalisePhone` returns it. */
  phone: {
    ...line(40),
    owner: "person",
    width: 14,
    keyboard: "tel",
  },
  email: {
    ...line(TEXT_LIMIT),
    owner: "person",
    width: 20,
    keyboard: "email",
    input: z.union([z.literal(""), z.email().max(TEXT_LIMIT)]),
  },
  /** 团长, 副团长, 组长 … */
  duty: {
    ...line(50),
    owner: "participation",
    open: true,
    planned: true,
    bulk: true,
    width: 10,
  },
  /** Who leads the group. Left empty, the database fills it in from a duty that names a head. */
  groupRole: {
    owner: "participation",
    open: true,
    planned: true,
    bulk: true,
    width: 10,
    ...coded(GROUP_ROLES),
    input: z.enum(GROUP_ROLES).nullish(),
    blank: null,
  },
  /** Position in the office's own list; 0 = none. */
  listNumber: {
    ...number(0, 99_999),
    owner: "participation",
    open: true,
    planned: true,
    width: 6,
  },
  presidiumDuty: {
    ...choice(PRESIDIUM_DUTIES),
    owner: "participation",
    open: true,
    planned: true,
    bulk: true,
    width: 12,
  },
  /** Rank on the rostrum, 1 first; null = none. */
  rank: {
    ...number(1, 9999),
    owner: "participation",
    open: true,
    planned: true,
    width: 10,
    input: z.number().int().min(1).max(9999).nullable(),
    blank: null,
  },
  executiveGroup: {
    ...choice(EXECUTIVE_GROUPS),
    owner: "participation",
    open: true,
    planned: true,
    bulk: true,
    width: 12,
  },
  /** The number or name of their table at a meal. */
  tableName: { ...line(TABLE_NAME_LIMIT), owner: "participation", open: true, bulk: true, width: 16 },
  /** Dr, Lady, 女士: how this event's stationery addresses them. */
  honorific: { ...line(HONORIFIC_LIMIT), owner: "participation", open: true, width: 10 },
  /** They join by link wherever a meeting has one. */
  attendsOnline: { ...tick, owner: "participation", open: true, bulk: true, width: 10 },
  /** A code, or free text. */
  diet: { ...line(NEEDS_LIMIT), ...coded(DIETS), owner: "participation", bulk: true, width: 8 },
  /** As the person wrote them. Seating reads the two ticks below. */
  accessNeeds: { ...line(NEEDS_LIMIT), owner: "participation", width: 24 },
  wheelchair: { ...tick, owner: "participation", planned: true, width: 8 },
  nearExit: { ...tick, owner: "participation", planned: true, width: 10 },
  companions: { ...number(0, 9), owner: "participation", planned: true, width: 8 },
  /** Needs are detected in this text. */
  remark: {
    ...line(1000),
    owner: "participation",
    kind: "paragraph",
    width: 30,
  },
} as const satisfies Record<string, Field>

export type FieldName = keyof typeof FIELDS

/** All fields of a person as stored, imported and audited. Contains personal data. */
export type PersonValues = { -readonly [K in FieldName]: z.output<(typeof FIELDS)[K]["input"]> }
export type SubstituteValues = Pick<PersonValues, "name" | "post" | "phone"> &
  Partial<Pick<PersonValues, "email" | "diet" | "accessNeeds">>

/** The names of the fields with this property. */
type With<Property> = { [K in FieldName]: (typeof FIELDS)[K] extends Property ? K : never }[FieldName]

export const FIELD_NAMES = Object.keys(FIELDS) as FieldName[]
export const fieldOf = (name: FieldName): Field => FIELDS[name]

const namesWith = <Property extends Partial<Field>>(property: Property) =>
  FIELD_NAMES.filter((name): name is With<Property> =>
    Object.entries(property).every(([key, value]) => fieldOf(name)[key as keyof Field] === value),
  )

export const PERSON_FIELDS = namesWith({ owner: "person" } as const)
export const PARTICIPATION_FIELDS = namesWith({ owner: "participation" } as const)
export const PLANNED_FIELDS = namesWith({ planned: true } as const)
export const BULK_FIELDS = namesWith({ bulk: true } as const)
/** Needs the office must take care of at this event. */
export const NEEDS_FIELDS = FIELD_NAMES.filter((name) => fieldOf(name).owner === "participation" && !fieldOf(name).open)
/** The fields in the order of a list, numbers first. */
export const LISTED_FIELDS: readonly FieldName[] = [
  "listNumber",
  ...FIELD_NAMES.filter((name) => name !== "listNumber"),
]

/** A person with all fields empty. */
export const BLANK_PERSON = Object.fromEntries(FIELD_NAMES.map((name) => [name, fieldOf(name).blank])) as PersonValues
