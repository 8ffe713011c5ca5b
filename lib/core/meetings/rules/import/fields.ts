import type { FieldSpec } from "@/lib/kernel/sheets/sheet"

const SCHEDULE_FIELD_KEYS = [
  "code",
  "parent",
  "title",
  "kind",
  "day",
  "toDay",
  "weekday",
  "period",
  "allDay",
  "from",
  "to",
  "length",
  "time",
  "venue",
  "room",
  "layout",
  "scope",
  "chair",
  "note",
  "dress",
  "state",
] as const
export type ScheduleField = (typeof SCHEDULE_FIELD_KEYS)[number]

/** The key of the user's answer how many minutes meetings without an end last. */
export const WITHOUT_END = "withoutEnd"

/** Programs also export when they remind of an entry, and when it was made. */
const OTHER_TIMES = [
  "提醒",
  "创建",
  "更新",
  "修改",
  "提交",
  "申请",
  "显示",
  "时长",
  "reminder",
  "created",
  "updated",
  "show",
]

/**
 * The columns of a schedule, with the headings offices use, and those of programs that export calendars and room bookings:
 * Outlook, 钉钉, 企业微信, WPS, MRBS, pretalx, Indico.
 */
export const SCHEDULE_FIELDS: readonly (FieldSpec & { key: ScheduleField })[] = [
  { key: "code", synonyms: ["编号", "会议编号", "代码", "编码", "序号", "No", "Code", "ID", "Proposal ID"] },
  { key: "parent", synonyms: ["上级", "所属", "上级编号", "上级会议", "所属会议", "父会议", "隶属", "Parent"] },
  {
    key: "title",
    required: true,
    synonyms: [
      ...["会议名称", "会议", "名称", "活动名称", "活动", "会议活动", "事项", "会议议题", "主题", "标题", "日程"],
      ...[
        "会议主题",
        "日程标题",
        "日程主题",
        "日程名称",
        "活动内容",
        "会议事项",
        "安排",
        "工作安排",
        "预定事由",
        "会议标题",
      ],
      // Where nothing else names the meetings.
      ...[
        "内容",
        "会议内容",
        "主要内容",
        "工作内容",
        "议题",
        "事由",
        "议程",
        "会议议程",
        "主要议程",
        "环节",
        "流程",
        "项目",
        "组别",
      ],
      ...["Title", "Meeting", "Subject", "Summary", "Brief description", "Proposal title", "Session title", "Event"],
    ],
  },
  {
    key: "kind",
    synonyms: ["类型", "会议类型", "类别", "会议类别", "Kind", "Type", "Session type", "Categories"],
  },
  {
    key: "day",
    unless: [...OTHER_TIMES, "结束", "截止", "end"],
    synonyms: ["日期", "会议日期", "召开日期", "开始日期", "预定日期", "起始日期", "Date", "Day", "Start date"],
  },
  { key: "toDay", synonyms: ["结束日期", "终止日期", "截止日期", "End date"] },
  { key: "weekday", synonyms: ["星期", "周几", "星期几", "Weekday"], cells: /^(?:星期|周)[一二三四五六日天]$/ },
  {
    key: "period",
    synonyms: ["时段", "午别", "上下午", "上午/下午", "半天"],
    cells: /^(?:上午|中午|下午|晚上)$/,
  },
  { key: "allDay", synonyms: ["全天事件", "全天", "是否全天", "全天日程", "All day event", "All day"] },
  {
    key: "from",
    unless: OTHER_TIMES,
    synonyms: [
      ...["开始", "开始时间", "起始时间", "起始", "起", "开会时间", "会议开始时间", "预定开始时间", "日程开始时间"],
      ...["Start", "From", "Start time", "Starts", "Begin"],
    ],
  },
  {
    key: "to",
    unless: OTHER_TIMES,
    // 时间 stands above both the start and the end.
    cells: /^\d{1,2}[:：]\d{2}$/,
    synonyms: [
      ...["结束", "结束时间", "终止时间", "散会时间", "止", "会议结束时间", "预定结束时间", "日程结束时间"],
      ...["End", "To", "End time", "Ends", "Finish"],
    ],
  },
  {
    key: "time",
    unless: OTHER_TIMES,
    synonyms: [
      ...[
        "时间",
        "会议时间",
        "起止时间",
        "时段",
        "召开时间",
        "预定时间",
        "预定时段",
        "日程时间",
        "使用时间",
        "具体时间",
      ],
      ...["Time", "When"],
    ],
  },
  { key: "length", synonyms: ["时长", "会议时长", "持续时间", "Duration", "Length"] },
  { key: "venue", synonyms: ["场馆", "楼宇", "Venue", "Area"] },
  {
    key: "room",
    synonyms: [
      ...["会场", "地点", "会议地点", "会议室", "场地", "召开地点", "会议室名称", "日程地点", "活动地点"],
      ...["Room", "Place", "Location", "Where"],
    ],
  },
  { key: "layout", synonyms: ["布局", "摆台", "台型", "Layout"] },
  {
    key: "scope",
    unless: ["人数", "数量"],
    synonyms: [
      ...[
        "参加范围",
        "参加人员",
        "参会人员",
        "出席范围",
        "参会范围",
        "与会人员",
        "出席人员",
        "参加对象",
        "范围",
        "参会人",
        "参加",
        "出席",
        "参会",
      ],
      ...["必需的与会者", "必需与会者", "与会者", "参与人", "参与者", "参加者", "出席领导", "参加领导"],
      ...["Scope", "Attendees", "People", "Required attendees", "Participants", "Speakers", "Speaker names"],
    ],
  },
  {
    key: "chair",
    synonyms: ["主持", "主持人", "会议主持", "召集人", "会议组织者", "组织者", "Chair", "Meeting organizer"],
  },
  {
    key: "note",
    synonyms: [
      ...[
        "内容/备注",
        "备注",
        "内容",
        "主要内容",
        "会议内容",
        "议程",
        "主要议程",
        "说明",
        "会议描述",
        "日程描述",
        "描述",
      ],
      ...["Note", "Notes", "Remarks", "Description", "Full description", "Abstract"],
    ],
  },
  { key: "dress", synonyms: ["着装", "着装要求", "Dress"] },
  { key: "state", synonyms: ["状态", "会议状态", "预定状态", "日程状态", "State", "Status"] },
]
