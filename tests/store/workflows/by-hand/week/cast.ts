// The people and things of the week. Every name and time identifies its subject, so a text can be read whatever its wording.

export const ZONE = "Asia/Shanghai"
export const DAYS = ["2027-01-12", "2027-01-13", "2027-01-14"]
export const DELEGATIONS = ["城关镇代表团", "南坪镇代表团"]
export const DEPUTIES = ["赵建国", "钱秀英", "孙志强", "李海燕", "周文博", "吴丽华", "郑国庆", "王守业", "冯雪梅"]
export const STAFF = ["陈晓东", "褚月娥", "卫长青"]
export const PEOPLE = [...DEPUTIES, ...STAFF]
/** One of them drives the first bus. They are on no list of the session. */
export const DRIVERS = ["杨保国", "朱永康"]
export const GUEST = "顾明远"
/** Everybody whose messages are read. */
export const READERS = [...PEOPLE, ...DRIVERS, GUEST]
/** A deputy who joins during the week. Nobody reads his messages. */
export const NEWCOMER = "沈新民"
/** He owns the key tasks and moves the place cards. Nobody reads his messages. */
export const CARETAKER = "蒋守门"
export const WITH_MAIL = ["孙志强", "吴丽华", "冯雪梅", "卫长青"]
/** Most changes hit these three. */
export const UNLUCKY = DEPUTIES.slice(0, 3)

/** He chairs his delegation's debate and the closing plenary. */
export const CHAIR = DEPUTIES[7]
/** Two of them speak at the closing plenary. */
export const SPEAKERS = [DEPUTIES[3], DEPUTIES[5], DEPUTIES[4]]
/** They may become observers, who have no vote. */
export const DEMOTABLE = [DEPUTIES[6], DEPUTIES[8]]
/** They may receive the guest. */
export const HOSTS = [STAFF[1], STAFF[2], DEPUTIES[6]]

export const HALL = "大礼堂"
export const ROOMS = ["牡丹厅", "芙蓉厅", "海棠厅", "玉兰厅"]
export const CANTEENS = ["稻香园", "百味轩"]
export const BUSES = ["青松号", "翠柏号"]
export const BEDROOMS = Array.from({ length: 12 }, (_, n) => `${801 + n}`)

export const PLENARIES = ["开幕大会", "闭幕大会"]
export const DEBATES = ["农业审议", "教育审议"]
export const SMALL_MEETING = "水利座谈"
export const MEETINGS = [...PLENARIES, ...DEBATES, SMALL_MEETING]
export const MEALS = ["午餐", "晚餐"]
export const SHIFTS = ["first shift", "second shift"]
/** The rota has one shift for each post. The last follows the first debate, in its room. */
export const POSTS = ["签到台", "存衣处", "会场引导"]
export const POST_PLACES = ["迎宾廊", "候车亭"]
export const HELPERS = [...STAFF, ...UNLUCKY]
export const TASK = "调试音响"
/** The visit's only stop. */
export const STOP = "参观基地"
export const STOP_PLACES = ["苹果园", "茶叶园"]
export const VOTE = "vote"
/** The key of the fact that somebody chairs or speaks at the closing plenary. Only those who do have such facts. */
export const stageKey = (name: string): string => `stage ${name} at ${PLENARIES[1]}`
/** When a ride is to arrive. That may be at any minute. */
export const ARRIVAL = "arrival by car"

/**
 * When each thing begins at first. Things move by whole half hours, so the minutes past the half hour identify them. Ends, and the
 * clock itself, use minutes that are not in this table.
 */
export const STARTS: Readonly<Record<string, string>> = {
  开幕大会: "09:00",
  "bus to 开幕大会": "08:32",
  "bus from 开幕大会": "09:53",
  闭幕大会: "09:05",
  "bus to 闭幕大会": "08:37",
  "bus from 闭幕大会": "09:58",
  农业审议: "14:10",
  教育审议: "14:06",
  水利座谈: "16:13",
  午餐: "12:14",
  晚餐: "18:16",
  "first shift": "20:18",
  "second shift": "20:19",
  签到台: "07:11",
  存衣处: "11:09",
  会场引导: "14:04",
  调试音响: "17:22",
  car: "15:25",
  参观基地: "10:17",
}
export const MEETING_MINUTES = 51
export const BUS_RUN = { before: 28, after: 2, minutes: 10 }

export const KINDS = ["meeting", "seat", "bed", "bus", "meal", "shift", "post", "task", "car", "arrival"] as const
export const ROLE_KINDS = ["stage", "vote", "stop"] as const
export type Kind = (typeof KINDS | typeof ROLE_KINDS)[number]

/** A key is one of `STARTS`, "bed", `ARRIVAL`, `VOTE`, a `stageKey`, or "seat at <meeting>". */
export function kindOf(key: string): Kind {
  if (MEETINGS.includes(key)) return "meeting"
  if (MEALS.includes(key)) return "meal"
  if (SHIFTS.includes(key)) return "shift"
  if (POSTS.includes(key)) return "post"
  if (key === STOP) return "stop"
  return key === TASK ? "task" : (key.split(" ")[0] as Kind)
}

/** `day`: of January, as "13". `time`: as "09:30". `place`: a room, a seat, a bus or a number plate. */
export type Values = { readonly day?: string; readonly time?: string; readonly place?: string }
/** `from` and `until`: when it begins and is over, in milliseconds. Only a post has `isConfirmed`. */
export type Fact = Values & {
  readonly from: number
  readonly until: number
  readonly isChair?: boolean
  readonly isConfirmed?: boolean
}
export type Facts = Record<string, Fact>

export type Truth = {
  readonly now: number
  /** What holds for each person, by name and key. */
  readonly people: Record<string, Facts>
  /** The meetings, buses and meals themselves, whoever goes. */
  readonly common: Facts
  /** Who is on leave from the session. */
  readonly onLeave: readonly string[]
  /** Who holds the post that follows the first debate, also while that is cancelled. */
  readonly followers: readonly string[]
  /** Whose leave, or its withdrawal, is not in the published plan yet. */
  readonly unpublished: readonly string[]
  /** The meetings and rides that people get back once the withdrawal of their leave is published. */
  readonly regained: Record<string, Facts>
}

/** A text and who gets it. `covers`: those for whom a group's text claims to say everything. */
export type Message = {
  readonly way: "private" | "group" | "mail"
  readonly text: string
  readonly readers: readonly string[]
  readonly covers?: readonly string[]
}
