import { eventSettings } from "@/lib/core/events/schema"
import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { PlainSaid } from "@/lib/core/presence/rules/plain"
import { blankTask } from "@/lib/session/tasks/rules/task"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import type { EventSnapshot } from "@/lib/workflows/readiness/rules/registry"
import { person, room } from "@/tests/support/plain"

export type Open<T> = T extends Date ? T : { -readonly [K in keyof T]: Open<T[K]> }
export const NINE = Date.parse("2027-01-13T09:00+08:00") / 60_000
export const iso = (minutes: number): string => new Date(minutes * 60_000).toISOString()
export const scopeOf = (ref: string): ScopeItem => ({ role: "ATTEND", kind: "CATEGORY", ref, participationId: null })
const several = <T>(length: number, make: (at: number) => T): T[] => Array.from({ length }, (_, at) => make(at))

export const meeting = (id: string, title: string, kind: string, from: number): Open<MeetingPlan> => ({
  id,
  title,
  kind,
  from,
  to: from + 60,
  eventId: "event",
  parentId: null,
  code: "",
  roomId: "大礼堂",
  layout: "",
  scopes: [scopeOf("DEPUTY")],
  scopeText: "",
  chairText: "王建国",
  note: "",
  dress: "",
  position: 0,
  cancelled: false,
  revision: 0,
  agenda: [{ title: "听取政府工作报告", minutes: 30, speaker: "王建国" }],
})

export const soundTask = (id: string, more: Partial<TaskRecord> = {}): TaskRecord => ({
  ...blankTask(id),
  needsAccepting: true,
  title: "两遍试音",
  area: "venue",
  ownerId: "s0",
  backupId: "s1",
  status: "ACCEPTED",
  leadDays: 0,
  assignedAt: iso(NINE - 3000),
  dueAt: iso(NINE - 30),
  ...more,
})

const SETTINGS = eventSettings.parse({ contactPhone: "0571-5550100" })
const TITLE = "云溪县第十九届人民代表大会第二次会议"

/** An event with nothing wrong, two hours before the first of its six plenaries. Every call gives a new one, to be changed. */
export function cleanEvent() {
  const plenaries = several(6, (at) =>
    meeting(`p${at}`, `第${"一二三四五六"[at]}次全体会议`, "PLENARY", NINE + 90 * at),
  )
  const others = several(12, (at) => meeting(`m${at}`, `专题审议${at + 1}`, "PRESIDIUM", NINE + 1440 + 60 * at))
  const meals = [180, 540].map((after) => ({
    ...meeting(`meal${after}`, "用餐", "MEAL", NINE + 1440 + after),
    agenda: [],
  }))
  const inGroup = (at: number) => ({ groupId: `g${at % 4}`, groupName: `第${"一二三四"[at % 4]}代表团` })
  const participants: Open<Participant>[] = [
    ...several(72, (at) =>
      person(`d${at}`, {
        name: `${"赵钱孙李周吴郑冯"[at % 8]}${"春夏秋冬山水松竹梅"[at % 9]}生`,
        duty: at < 4 ? "团长" : "",
        ...inGroup(at),
      }),
    ),
    person("chair", { name: "王建国", post: "县长", rank: 1, wheelchair: true, ...inGroup(0) }),
    ...["陆翔", "苏波", "郭勇", "贾蓉", "蒋毅"].map((name, at) => person(`s${at}`, { name, category: "STAFF" })),
  ]
  const rooms = [
    room("大礼堂", { equipment: ["音响"] }),
    room("小会议室", { equipment: ["白板"] }),
    room("三楼会议室", { floor: "3" }),
  ]
  const facts: Open<Pick<EventSnapshot, "list" | "notices" | "texts" | "stages" | "work" | "papers" | "day">> = {
    list: { unreachable: [], doubles: [], unprintable: [], badges: {} },
    notices: {
      firstSentAt: NINE - 30 * 1440,
      leaves: [
        { participationId: "d9", meetingId: "p0", from: null, to: null, saidAt: iso(NINE - 3 * 1440), reason: "住院" },
      ],
      never: [],
      unanswered: [],
      unseen: [],
      outdated: [],
      leaveOpen: [],
      substituteOpen: [],
      refusalUntold: [],
    },
    texts: [
      { id: "banner", kind: "banner", meetingId: "p0", text: TITLE },
      {
        id: "notice",
        kind: "notice",
        meetingId: "p0",
        text: "定于1月13日（星期三）上午9时在大礼堂召开第一次全体会议，请于8:40前入场。",
      },
      {
        id: "script",
        kind: "script",
        meetingId: "p0",
        text: "现在举行第一次全体会议，实到××人。请县长王建国作政府工作报告。明天举行第二次全体会议。",
      },
    ],
    stages: plenaries.map(({ id }) => ({
      meetingId: id,
      seated: true,
      middleAisle: false,
      rostrum: [{ id: "chair", name: "王建国", confirmedAt: NINE - 130 }],
    })),
    work: plenaries.flatMap(({ id }) =>
      (["equipment", "checkIn", "logistics", "security"] as const).map((area) =>
        soundTask(id + area, { meetingId: id, area }),
      ),
    ),
    papers: { withCards: plenaries.map(({ id }) => id), withoutCard: [], programme: [], slips: 0 },
    day: { mandates: [], open: [] },
  }
  return {
    ...facts,
    seating: [],
    materials: [],
    now: NINE - 120,
    event: {
      id: "event",
      title: TITLE,
      shortTitle: "县人大二次会议",
      startsOn: "2027-01-12",
      endsOn: "2027-01-15",
      zone: "Asia/Shanghai",
      draftRevision: 0,
      settings: {
        ...SETTINGS,
        limits: { ...SETTINGS.limits },
        attendance: { ...SETTINGS.attendance, leaveReasons: ["住院"] },
      },
    },
    plan: {
      zone: "Asia/Shanghai",
      travel: {},
      outside: [],
      meetings: [...plenaries, ...others, ...meals],
      participants,
      rooms,
      said: [] as PlainSaid[],
    },
  }
}
export type CleanEvent = ReturnType<typeof cleanEvent>
