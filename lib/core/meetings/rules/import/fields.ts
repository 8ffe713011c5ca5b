import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { Columns, Kind } from "@/lib/core/imports/schema/list"
import { digitsOf } from "@/lib/kernel/joining/details"
import { VIDEO_SERVICES } from "@/lib/kernel/joining/words"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { type Cell, textOf } from "@/lib/kernel/sheets/sheet"
import { mayBePeople, mayBeRoom, type SheetContext } from "./by-values"

/** The day of a meeting may stand in its time, and its time in its title, so the cells of a row are read together. */
const written = (holds: string, more: Partial<Kind<Cell>> = {}): Kind<Cell> => ({
  holds,
  asWritten: true,
  read: ({ cell }) => cell,
  fits: () => true,
  ...more,
})
const hasWords = (text: string): boolean => /\p{L}/u.test(text)
const speaksOfTime = (text: string): boolean =>
  !/^\d{1,2}$/.test(text) &&
  /\p{N}|[一二三四五六七八九十两午晚早天日后待]|day|noon|midnight/iu.test(text.normalize("NFKC"))
const text = written("any text")
const day = written("a day, or several", { fits: speaksOfTime })
const clock = written("a time, with or without its day", { fits: speaksOfTime })
const people = written("names, groups and categories", {
  fits: hasWords,
  join: (...cells) => listed(cells.map(textOf), officeLocale()),
})

const listedPeople = { ...people, betrays: (cell: string, { namesPeople }: SheetContext) => namesPeople(cell) }
const isClock = (cell: string, { when }: SheetContext): boolean =>
  /\d[:：]\d\d|\d ?[ap]m/i.test(cell) && (when(cell, "clock")?.spans.length ?? 0) > 0

/** With the headings of offices, and of programs that export calendars and bookings: Outlook, 钉钉, 企业微信, WPS, MRBS, pretalx, Indico, Sched, Sessionize. */
export const SCHEDULE_COLUMNS = {
  code: {
    headings: "编号|会议编号|代码|编码|Code|Proposal ID",
    fallback: "序号|No|ID",
    kind: written("a number such as 2.1"),
  },
  parent: { headings: "上级|所属|上级编号|上级会议|所属会议|父会议|隶属|Parent", kind: written("a number or a title") },
  title: {
    headings:
      "会议名称|会议|活动名称|活动|会议活动|会议或活动|会议活动名称|会议主题|日程标题|日程主题|日程名称|会议标题|会议安排|日程安排|活动安排|Title|Meeting|Subject|Proposal title|Session title|Session name|Event title|Event name|Meeting title|Meeting name|Talk title",
    fallback:
      "名称|事项|会议议题|主题|标题|日程|活动内容|会议事项|安排|工作安排|预定事由|内容|会议内容|主要内容|工作内容|议题|事由|议程|会议议程|主要议程|环节|流程|项目|组别|Summary|Brief description|Session|Event|Activity|Topic|Talk|Presentation|Workshop|Agenda item|Item|Programme|Program|What|Name",
    kind: text,
    needed: true,
    isRanked: true,
  },
  kind: {
    headings: "类型|会议类型|类别|会议类别|Kind",
    fallback: "Type|Session type|Event type|Categories",
    kind: text,
  },
  track: { headings: "分论坛|专题方向|板块|Track|Tracks|Strand|Stream", fallback: "专题|Theme", kind: text },
  day: {
    headings:
      "日期|会议日期|召开日期|开始日期|预定日期|起始日期|活动日期|日期及星期|日期星期|月日|年月日|Date|Start date|Session date|Event date",
    fallback: "Day",
    wanted: (cell: string, { when }: SheetContext) =>
      !/^[\d.]{1,5}$|[:：]/.test(cell) && (when(cell, "day")?.days.length ?? 0) > 0,
    kind: {
      ...day,
      betrays: (cell: string) => /^(?:\d{4}[年./-])?\d{1,2}月\d{1,2}[日号]|^\d{4}-\d\d-\d\d$/u.test(cell),
    },
    telling: true,
  },
  toDay: { headings: "结束日期|终止日期|截止日期|End date", kind: day },
  weekday: { headings: "星期|周几|星期几|Weekday", kind: written("a weekday") },
  period: { headings: "时段|午别|上下午|上午/下午|半天", kind: written("上午, 下午 or a time"), telling: true },
  allDay: { headings: "全天事件|全天|是否全天|全天日程|All day event|All day", kind: written("yes or no") },
  from: {
    headings:
      "开始|开始时间|起始时间|起始|起|开会时间|会议开始时间|预定开始时间|日程开始时间|Start|From|Start time|Starts|Begin|Begins|Starts at|Time from",
    fallback: "Scheduled at",
    wanted: isClock,
    unless: ["time", "period"],
    kind: clock,
    telling: true,
  },
  to: {
    headings:
      "结束|结束时间|终止时间|散会时间|止|会议结束时间|预定结束时间|日程结束时间|End|To|End time|Ends|Finish|Finishes|Finish time|Ends at|Until|Time to",
    wanted: isClock,
    unless: ["time", "period", "length"],
    kind: clock,
  },
  time: {
    headings:
      "时间|会议时间|起止时间|召开时间|预定时间|预定时段|日程时间|使用时间|具体时间|活动时间|时间段|时间安排|日期时间|日期及时间|日期和时间|Time|When|Times|Time slot|Timing|Date and time|Date & time|Date/time",
    kind: { ...clock, betrays: (cell: string) => /^\D{0,3}\d{1,2}[:：]\d\d ?[-—–~～至]/u.test(cell) },
    telling: true,
  },
  length: {
    headings: "时长|会议时长|持续时间|Duration|Length|Scheduled duration",
    kind: written("a length such as 1.5小时"),
  },
  repeats: {
    headings:
      "重复|重复规则|重复方式|是否重复|周期|频率|Repeats|Repeat|Recurrence|Recurrence pattern|Recurring|Recurs|Frequency",
    kind: written("每天, 每周 or Daily, with a last day or a number of times"),
  },
  venue: { headings: "场馆|楼宇|Venue|Area", kind: text },
  room: {
    headings:
      "会场|地点|会议地点|会议室|场地|场所|会议场所|活动场所|召开地点|开会地点|会议室名称|会场名称|日程地点|活动地点|地点安排|Room|Place|Location|Where|Room name|Meeting room|Hall|Space",
    fallback: "Resource|Meeting resources|会议资源",
    isToldByValues: true,
    wanted: (cell: string, { ignores }: SheetContext) => !ignores?.includes("rooms") && mayBeRoom(cell),
    kind: {
      ...written("one room or several"),
      names: (line: string, { isRoom }: SheetContext) => isRoom(line),
      betrays: (cell: string, { isRoom }: SheetContext) => isRoom(cell),
    },
    above: true,
    isRanked: true,
  },
  layout: { headings: "布局|摆台|台型|Layout", kind: text },
  scope: {
    headings:
      "参加范围|参加人员|参会人员|出席范围|参会范围|与会人员|出席人员|参加对象|范围|参会人|参加|出席|参会|必需的与会者|必需与会者|与会者|参与人|参与者|参加者|出席领导|参加领导|Scope|Attendees|People|Required attendees|Participants|Audience|Who|Who attends|Invitees|Attendance",
    kind: listedPeople,
    several: true,
    above: true,
  },
  chair: {
    headings: "主持|主持人|会议主持|主持领导|Chair|Chairs|Chairperson|Chaired by|Session chair",
    fallback: "召集人|会议组织者|组织者|Meeting organizer|Organiser|Organizer",
    kind: people,
  },
  speaker: {
    headings:
      "主讲人|主讲|演讲人|演讲嘉宾|授课人|讲师|Speaker|Speakers|Speaker name|Speaker names|Presenter|Presenters|Presented by|Facilitator|Lead|Led by|Trainer|Panellists|Panelists",
    kind: listedPeople,
    wanted: (cell: string, { ignores }: SheetContext) => !ignores?.includes("people") && mayBePeople(cell),
    unless: ["scope", "chair", "moderator"],
    several: true,
  },
  moderator: { headings: "主持嘉宾|Moderator|Moderators|Moderated by|Host|Hosts", kind: people, several: true },
  agenda: { headings: "具体议程|Agenda items", fallback: "议程|会议议程|主要议程|Agenda", kind: text },
  note: {
    headings: "内容/备注|备注|Note|Notes|Remarks|Comments",
    fallback: "内容|主要内容|会议内容|议程|主要议程|说明|Details",
    kind: text,
  },
  description: {
    headings: "简介|内容简介|摘要|会议描述|日程描述|描述|Description|Full description|Abstract",
    kind: written("any text", { join: (...cells) => [...new Set(cells.map(textOf))].join("\n") }),
    several: true,
  },
  joinUrl: {
    headings:
      "会议链接|入会链接|参会链接|线上参会方式|Join link|Joining link|Meeting link|Zoom link|Teams link|Online link|Joining details",
    kind: written("a link, or a whole invitation"),
  },
  joinNumber: {
    headings: "会议号|入会号|Meeting ID|Zoom ID",
    kind: written("six or more digits", { fits: (cell) => digitsOf(cell).length >= 6 }),
  },
  joinPasscode: {
    headings: "会议密码|入会密码|密码|Passcode|Password|Meeting password",
    claims: new RegExp(`^(?:${VIDEO_SERVICES}) ?(?:pass(?:code|word)|pwd?|密码)$`, "iu"),
    kind: text,
  },
  dress: { headings: "着装|着装要求|Dress|Dress code", kind: text },
  state: { headings: "状态|会议状态|预定状态|日程状态|State|Status", kind: written("已取消 leaves the row out") },
} as const satisfies Columns<SheetContext>

export type ScheduleField = keyof typeof SCHEDULE_COLUMNS
export type ScheduleRow = ImportRow<Partial<Record<ScheduleField, Cell>>>
