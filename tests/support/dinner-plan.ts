import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { Paper } from "@/lib/session/documents/rules/paper"
import { meeting, person, planOf } from "./paper-plan"

const GIVEN = "Amelia Hugo Ruth Noah Idris Maya Felix Sofia Christopher Leo Margaret Seán Zoë".split(" ")
const SURNAMES =
  "Abbott Brennan Carter Doyle Ferreira Garner Hartley Joyce Kapoor Novak Osei Rahman Tanaka Yates".split(" ")
const AWKWARD = [
  "Kate Healy",
  "Guest of Kate Healy",
  "Rosalind Pemberton-Whitaker",
  "Alexandra Featherstonehaugh-Montgomery",
  "Aoife Fitzgerald",
  "Andrew Fitzgerald",
]

/** Different names, the first of them long or easy to confuse. */
export const guestNames = (count: number, locale: Locale = "en"): string[] =>
  Array.from({ length: count }, (_, at) =>
    locale === "en"
      ? (AWKWARD[at] ?? `${GIVEN[at % GIVEN.length]} ${SURNAMES[at % SURNAMES.length]}`)
      : at === 3
        ? "阿依古丽·买买提明"
        : `${"王李张刘陈杨黄赵吴周徐孙马朱"[at % 14]}${["伟", "秀英", "建国", "娜", "志强", "敏", "海燕", "磊", "晓明", "静", "文博", "丹", "国庆"][at % 13]}`,
  )

/** Tables of ten, some named. The last two are long and turned, and the room has a stage, a dance floor, doors and a pillar. */
export function dinnerHall(count: number, locale: Locale = "en"): HallDescription {
  const [top, named, stage, floor, door, kitchen] =
    locale === "en"
      ? ["Top table", "Emerald Technologies", "Stage", "Dance floor", "Entrance", "Kitchen"]
      : ["主桌", "翡翠科技", "舞台", "舞池", "入口", "厨房"]
  const names = [top, undefined, named]
  const hall = layOutTables(
    "Garden Room",
    Array.from({ length: count }, (_, at) => ({
      chairs: 10,
      name: names[at] ?? (at === count - 1 ? named : undefined),
      main: at === 0,
    })),
  )
  const { width, height } = hall.floorPlan
  const rows = hall.sections[0].rows.map((row, at) => ({
    ...row,
    table: {
      ...row.table,
      y: row.table.y + 5,
      ...(at >= count - 2 && { shape: "long", angle: at === count - 1 ? 30 : 90 }),
    },
  }))
  const items = [
    { kind: "stage", name: stage, x: width / 2, y: 2.2, width: 12, height: 3.4 },
    { kind: "area", name: floor, x: 8, y: 2.8, width: 8, height: 3, angle: 10 },
    { kind: "pillar", name: "", x: width - 6, y: 3, width: 1, height: 1, angle: 45 },
    { kind: "door", name: door, x: 8, y: height + 7, width: 3, height: 1 },
    { kind: "door", name: kitchen, x: width, y: 3, width: 3, height: 1, angle: 90 },
  ].map((item, at) => ({ ...item, key: String(at) }))
  return {
    ...hall,
    sections: [{ ...hall.sections[0], rows }],
    floorPlan: { width, height: height + 7, items },
  } as HallDescription
}

/** A published dinner "opening" of an ordinary event, with these guests in the order of the seats. */
export function dinnerPaper(names: readonly string[], hall: HallDescription, locale: Locale = "en"): Paper {
  const people = names.map((name, at) => person(`p${at}`, name))
  const plan = planOf(people, hall)
  const [title, event] = locale === "en" ? ["Spring Gala Dinner", "Harlow Trust"] : ["新春答谢晚宴", "云溪商会年会"]
  return {
    plan: {
      ...plan,
      event: { ...plan.event, title: event },
      meetings: [meeting("opening", title, { attend: people.map(({ id }) => id) })],
    },
    ...{ version: 3, assembly: "ordinary", now: new Date("2027-01-10T06:03:00Z"), locale },
    t: wordsFor(locale, "documents"),
  }
}
