import type { Participant } from "@/lib/core/people/schema"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { meeting, person, planOf } from "./paper-plan"

/** Names as they really occur: two to eight characters, several parts, Latin, mixed, accented. All people are invented. */
export const HARD_NAMES = [
  "丁一",
  "王小洪",
  "欧阳志远",
  "扎西平措多吉",
  "艾力江·吐尔逊",
  "阿依古丽·买买提",
  "阿卜杜热西提·买买提江",
  "艾尼瓦尔·吐尔逊·买买提",
  "阿不都热合曼·阿不都克里木·吐尔逊江",
  "WILLIAM",
  "MWWMWM",
  "MUHAMMAD WAHYUDI",
  "Wolfgang Amadeus Mozart",
  "José María de la Cruz Fernández",
  "Nguyễn Thị Minh Khai",
  "O’Brien Mary",
  "李MIKE明",
  "刘五五五五五",
] as const
const PLAIN_NAMES = ["张伟", "李娜娜", "陈静", "赵国强", "周海燕", "吴敏", "单雪梅", "仇国强"] as const
const LONG_POST = "党组成员、副厅长兼省畜牧兽医局党组书记、局长（正厅级）"
const LONG_UNIT = "某某省农业农村厅驻某某市某某区某某街道办事处"

/** `count` people in delegations: every third has a hard name, every fifth a long unit and post. */
export const sessionPeople = (count: number, delegations = 9): Participant[] =>
  Array.from({ length: count }, (_, n) => {
    const team = n % delegations
    const name = n % 3 === 0 ? HARD_NAMES[(n / 3) % HARD_NAMES.length] : PLAIN_NAMES[n % PLAIN_NAMES.length]
    return person(`p${n}`, name ?? "", {
      groupId: `g${team}`,
      groupName: `第${team + 1}代表团`,
      groupShortName: `${team + 1}团`,
      groupPosition: team,
      duty: n < delegations ? "团长" : "",
      rank: n < 12 ? n + 1 : null,
      unit: n % 5 === 0 ? LONG_UNIT : `第${(n % 7) + 1}中学`,
      post: n % 5 === 0 ? LONG_POST : "教师",
    })
  })

const at = (day: number, hour: number, minute = 0): string =>
  new Date(Date.UTC(2027, 0, day, hour - 8, minute)).toISOString()

/** A session of four days in `hall`: plenaries, parallel meetings of the delegations in rooms of their own, meals. */
export function sessionPlan(people: readonly Participant[], hall: HallDescription): PlanSnapshot {
  const plan = planOf(people, hall)
  const all = people.map(({ id }) => id)
  const rooms = plan.groups.map((group, n) => ({
    id: `room-${group.id}`,
    name: `${n + 1}号会议室`,
    floor: String(2 + (n % 4)),
    venueId: "venue",
    venueName: "人民会堂",
    address: "",
  }))
  const whole = (id: string, title: string, day: number, from: number, more: Partial<SnapshotMeeting> = {}) =>
    meeting(id, title, {
      startsAt: at(day, from),
      endsAt: at(day, from + 2),
      attend: all,
      scopeText: "全体代表",
      ...more,
    })
  const reviews = [13, 14].flatMap((day) => [
    meeting(`review-${day}`, "各代表团审议政府工作报告", {
      startsAt: null,
      endsAt: null,
      roomId: null,
      kind: "DELEGATION",
    }),
    ...plan.groups.map((group, n) =>
      meeting(`review-${day}-${group.id}`, `${group.name}审议政府工作报告`, {
        parentId: `review-${day}`,
        kind: "DELEGATION",
        startsAt: at(day, 14, 30),
        endsAt: at(day, 17),
        roomId: rooms[n]?.id ?? null,
        scopeText: `${group.name}全体代表`,
        attend: people.filter((one) => one.groupId === group.id).map(({ id }) => id),
      }),
    ),
  ])
  return {
    ...plan,
    rooms: [...plan.rooms, ...rooms],
    meetings: [
      whole("preparatory", "预备会议", 12, 15),
      meeting("opening", "第一次全体会议", { attend: all, scopeText: "全体代表，列席人员", dress: "着正装" }),
      whole("lunch-13", "工作午餐", 13, 12, { kind: "MEAL", roomId: null }),
      ...reviews,
      whole("second", "第二次全体会议", 14, 9),
      whole("lunch-14", "工作午餐", 14, 12, { kind: "MEAL", roomId: null }),
      whole("third", "第三次全体会议（选举）", 15, 9),
      whole("closing", "闭幕会", 15, 15),
    ],
  }
}
