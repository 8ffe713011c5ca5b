import type { List } from "@/lib/core/imports/schema/list"
import { KEEP } from "@/lib/core/imports/schema/preview"
import { OFFICE_PHONE_HEADINGS, PEOPLE_COLUMNS, type PeopleColumn, ROLE_HEADINGS } from "./columns"
import type { PeopleContext } from "./kinds"
import { findHonorifics, tellNameColumns } from "./name-columns"
import { readRegistrationStates, repliesWithPlace } from "./registration-states"
import { reshapePeople } from "./reshape"
import { ACCESS_HEADING, DIET_HEADING } from "./written-needs"

export type PeopleList = List<PeopleContext, typeof PEOPLE_COLUMNS>
type Headings = {
  readonly headings?: string
  readonly fallback?: string
  readonly betrays?: (cell: string) => boolean
  readonly claims?: RegExp
}

/** `without`: the columns that it has no field for, and so keeps. `further`: headings, and telling cells, that only this list knows. */
type Declaration = Pick<PeopleList, "name" | "words" | "action" | "derived" | "readStates"> & {
  readonly without: readonly PeopleColumn[]
  readonly further?: Partial<Record<PeopleColumn, Headings>>
}

const LEAVING =
  /调[离出走往]|辞[去职任]|请辞|终止|免[去职]|罢免|撤职|退出|[离卸]任|离职|不再(?:担任|兼任|是)|不(?:能|再)?(?:参[加会]|出席|列席)|[暂停][停止]执行|[去逝]世|病[故逝]|死亡|resigned/iu

const joined = (...lists: (string | undefined)[]): string => lists.filter(Boolean).join("|")

/** A list of people with some of the shared columns. */
export function peopleList({ without, further = {}, ...declared }: Declaration): PeopleList {
  const fields = (Object.keys(PEOPLE_COLUMNS) as PeopleColumn[]).filter((field) => !without.includes(field))
  const columns = fields.map((field) => {
    const column: Headings = PEOPLE_COLUMNS[field]
    const { headings, fallback, betrays, claims } = further[field] ?? {}
    return [
      field,
      {
        ...column,
        ...(claims && { claims }),
        ...(betrays && { kind: { ...PEOPLE_COLUMNS[field].kind, betrays } }),
        headings: joined(column.headings, headings),
        fallback: joined(column.fallback, fallback) || undefined,
      },
    ]
  })
  return {
    ...declared,
    // No row has a value for a column that is left out.
    columns: Object.fromEntries(columns) as typeof PEOPLE_COLUMNS,
    main: "name",
    most: 20_000,
    isGone: (text) =>
      /^(?:已故|已?去世|已?逝世|已?病故|已?取消(?:参会)?|cancell?ed|withdrawn|deceased)(?:人员|名单|人员名单)?(?:$|[，,。.；;（(])/iu.test(
        text,
      ),
    leaving: LEAVING,
    tell(seen) {
      const honorifics = fields.includes("honorific") ? findHonorifics(seen) : undefined
      const names = tellNameColumns(seen)
      return seen.map((column, at) =>
        column === honorifics ? "honorific" : repliesWithPlace(column) ? KEEP : names[at],
      )
    },
    reshape: (table, headings, context) => reshapePeople(table, headings, context, fields),
  }
}

/** An event knows one number and one post of each person. These are taken where the file has no better. */
const IN_EVENTS = {
  phone: { fallback: OFFICE_PHONE_HEADINGS },
  post: { fallback: ROLE_HEADINGS },
} as const

/** The people of an event. */
export const EVENT_PEOPLE: PeopleList = peopleList({
  name: "people",
  words: "people.fields",
  action: "people.import",
  readStates: readRegistrationStates,
  without: ["officePhone", "fromDay", "untilDay"],
  further: IN_EVENTS,
})

/** The people of an event to which the rules of a congress do not apply. */
export const ORDINARY_PEOPLE: PeopleList = peopleList({
  name: EVENT_PEOPLE.name,
  words: EVENT_PEOPLE.words,
  action: EVENT_PEOPLE.action,
  readStates: readRegistrationStates,
  without: ["officePhone", "fromDay", "untilDay", "presidiumDuty", "executiveGroup", "ethnicity"],
  further: {
    ...IN_EVENTS,
    diet: { claims: DIET_HEADING },
    accessNeeds: { claims: ACCESS_HEADING },
    unit: { headings: "部门/单位|单位/部门|部门或单位|单位或部门|单位及部门|公司/部门|部门/公司" },
    groupName: {
      fallback:
        "讨论分组|讨论组|讨论小组|研讨分组|所在分组|所在小组|Breakout group|Breakout|Discussion group|Working group",
    },
  },
})
