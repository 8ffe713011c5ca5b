import { choice, sex, tick } from "@/lib/core/imports/rules/kinds/choice"
import { count } from "@/lib/core/imports/rules/kinds/numbers"
import { phones } from "@/lib/core/imports/rules/kinds/phone"
import { label, words } from "@/lib/core/imports/rules/kinds/text"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { Columns, Kind, ValuesOf } from "@/lib/core/imports/schema/list"
import { saysAway } from "@/lib/core/names/rules/behind"
import { isHonorific, isTitle } from "@/lib/core/names/rules/latin-names"
import { readsAsOnline } from "@/lib/kernel/joining/words"
import { clauses } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { FIELDS, type FieldName, GROUP_ROLES } from "../../schema/fields"
import { readDiet, readEmail, readExecutiveGroup, readNeed, readPresidiumDuty, readRank } from "./cells"
import {
  category,
  group,
  listNumber,
  names,
  namesUnit,
  officePhones,
  type PeopleContext,
  perName,
  readBy,
} from "./kinds"
import { completesName, mayBeName } from "./name-columns"
import { termEnd, termStart } from "./term"
import { kindOfWord } from "./words"
import { needsColumn } from "./written-needs"

/** What a merged cell says of all its rows, and of none of them alone. */
const OF_ALL = /[（(](?:共?\d{1,4}[人名][，,]?)?(?:(?:[按以]姓[氏名]笔[画划].{0,3})|排名不分先后)?[）)]$/u

/** Characters that are spaced out to fill a cell are one word: 委　员. Their count and order are no part of it. */
const closedUp = (kind: Kind<string>): Kind<string> => ({
  ...kind,
  read(at) {
    const value = kind.read(at)
    const own = value?.replace(OF_ALL, "").trim()
    const word = own !== undefined && /^\p{sc=Han}(?: \p{sc=Han})+$/u.test(own) ? own.replaceAll(" ", "") : own
    if (word !== undefined && word !== value) at.show(word)
    return word
  },
})
const text = (limit: number): Kind<readonly (string | undefined)[], PeopleContext> =>
  perName(closedUp(words(limit)), true)
/** Two lines of a post or a remark are two things, so a space stays between them. */
const spaced = (kind: Kind<string>): Kind<string> => ({
  ...kind,
  read: (at) => kind.read(/\s/.test(at.text) ? { ...at, text: at.text.replace(/\s+/g, " ") } : at),
})
const posts = perName(
  closedUp(
    spaced({
      ...words(FIELDS.post.limit),
      fits: (cell) => !/^[\d.-]+$/.test(cell) && !cell.split(" ").every((word) => word.length <= 5 && isTitle(word)),
    }),
  ),
  true,
)

const anyHonorific = words(FIELDS.honorific.limit)
/** Only a column that says so takes any text. Under "Title", a job title is kept as written and is not printed. */
const honorific: Kind<string> = {
  holds: "Dr, Lady, Sir and the like",
  fits: (cell) => cell.length <= FIELDS.honorific.limit,
  read(at) {
    if (/honorific|courtesy|尊称/i.test(at.heading) || isHonorific(at.text)) return anyHonorific.read(at)
    at.keep?.(at.heading, at.text)
    return undefined
  },
}

/** As an exported list writes them. */
const ROLE_WORDS = { HEAD: /^(?:正职|head)$/i, DEPUTY_HEAD: /^(?:副职|deputy head)$/i, MEMBER: /^(?:否|no)$/i }

const address = readBy("an e-mail address", readEmail)
const email: Kind<string> = {
  ...address,
  read(at) {
    const [first = "", ...others] = at.text.split(/ ::: |(?<=\.[a-z]{2,12})[;,\n] ?(?=\S{1,64}@)/i)
    if (others.length > 0) at.keep?.(`${at.heading} 2`, others.join(" "))
    return address.read({ ...at, text: first })
  },
  fits: (cell) => cell.length <= FIELDS.email.limit,
  betrays: (cell) => kindOfWord(cell) === "email",
}

export const OFFICE_PHONE_HEADINGS =
  "办公电话|办电|办公室电话|座机|固定电话|固话|单位电话|办公号码|座机号码|办公座机|外线|外线电话|外线号码|办公外线|直线|直线电话|直线号码|办公直线|直拨|直拨电话|Office phone|Landline|Work phone|Business phone|Direct line"
/** What somebody is in a body. */
export const ROLE_HEADINGS =
  "常委会职务|常委会内职务|常委会任职|在常委会担任职务|人大常委会职务|人大职务|人大任职|委员会职务|委员会内职务|委内职务|专委会职务|专门委员会职务|工委职务|主任会议职务|机构内职务|机构职务|本会职务"
const GIVEN_NAME = "名字|名|Given name|First name|Forename|Forenames|Given names|First names|First"
const FAMILY_NAME = "姓|姓氏|Family name|Last name|Surname|Last"

const inPresidium = readBy("常务主席, 成员, 秘书长, or a tick", readPresidiumDuty)
/** 大会职务 may also hold other duties, such as 总监票人. Such a cell is kept as written. */
const presidiumDuty: Kind<string> = {
  ...inPresidium,
  read(at) {
    if (!at.heading.includes("大会职务")) return inPresidium.read(at)
    const parts = at.text.split(/[、，,；;/兼]/u)
    const own = parts.filter((part) => /主席团|常务主席|^(?:大会)?秘书长$/u.test(part))
    if (own.length < parts.length) at.keep?.(at.heading, at.text)
    return inPresidium.read({ ...at, text: own.join() })
  },
}

const onlineTick = tick("needed", readsAsOnline)

/** The columns of all lists of people. Each list takes those that it has fields for. */
export const PEOPLE_COLUMNS = {
  name: {
    headings: `姓名|代表姓名|人员姓名|参会人姓名|参会人员姓名|委员姓名|成员姓名|领导姓名|嘉宾姓名|列席人员姓名|工作人员姓名|真实姓名|全名|显示名称|Name|Full name|Display name|Attendee name|Participant name|Delegate name|Member name|Contact name|${GIVEN_NAME}|${FAMILY_NAME}`,
    fallback:
      "中文名|中文姓名|参会人|参会人员|参加人员|与会人员|参会代表|代表名单|名称|Attendee|Participant|Delegate|Member|Registrant|Guest name|Speaker name",
    kind: names,
    needed: true,
    wanted: mayBeName,
    orElse: ["givenName", "familyName"],
    isNeverRepeated: true,
  },
  familyName: {
    headings: FAMILY_NAME,
    kind: words(FIELDS.name.limit),
    wanted: completesName("givenName"),
    unless: ["givenName"],
  },
  givenName: {
    headings: GIVEN_NAME,
    kind: words(FIELDS.name.limit),
    wanted: completesName("familyName"),
    unless: ["familyName"],
  },
  listNumber: { headings: "序号|序|顺序号|No.", fallback: "编号|总序号|号", kind: listNumber },
  sex: { headings: "性别|男/女|Sex|Gender", kind: perName(sex) },
  ethnicity: { headings: "民族|族别|Ethnicity", kind: text(FIELDS.ethnicity.limit) },
  groupName: {
    headings:
      "代表团|所在代表团|所属代表团|编入代表团|代表团/工作组|代表团名称|Delegation|Group|Delegation or work group",
    fallback: "工作组|所在工作组|团|团组|选举单位|组别|小组|代表小组|分组",
    kind: group,
    above: true,
  },
  category: {
    headings:
      "类别|人员类别|人员类型|参会人员类型|参会类型|参会类别|参会身份|与会身份|Category|Attendee type|Participant type",
    fallback: "身份|Type|Role|Registration type|Ticket type",
    kind: category,
    above: true,
    outer: true,
  },
  unit: {
    headings:
      "工作单位|单位|所在单位|单位名称|现工作单位|所属单位|参会单位|Unit|Organisation|Organization|Affiliation|Company|Company name|Organisation name|Organization name|Institution|Employer|Firm",
    fallback: "原单位|原工作单位|部门|所在部门|科室|处室|Works at|Workplace|Org|Department",
    kind: { ...text(FIELDS.unit.limit), names: namesUnit },
    above: true,
    // A place is more often where somebody lives or was elected, and a sentence is a biography.
    wanted: (cell: string) => kindOfWord(cell) === "unit" && !/(?:[县市区镇乡村室会]|街道|\p{Ll}{4}\.)$/u.test(cell),
    unless: ["unitAndPost"],
    isDispensable: true,
  },
  post: {
    headings:
      "职务|现任职务|职务职级|行政职务|现职务|工作职务|职务职称|Post|Position|Job title|Job role|Designation|Organization title",
    fallback: "原职务|职位|岗位|职称|Tagline|Title|Role",
    kind: posts,
    wanted: (cell: string) => kindOfWord(cell) === "post" && !/(?:[党团]员|代表|\.)$/u.test(cell),
    unless: ["unitAndPost", "duty"],
    isDispensable: true,
  },
  unitAndPost: {
    headings:
      "工作单位及职务|单位及职务|单位职务|工作单位和职务|单位和职务|工作单位、职务|现工作单位及职务|原单位及职务|原工作单位及职务|Organisation and post",
    kind: posts,
  },
  phone: {
    headings:
      "手机|手机号|手机号码|联系电话|电话|联系方式|电话号码|移动电话|联系手机|本人手机|个人手机|Phone|Mobile|Phone number|Mobile phone|Mobile number|Mobile no.|Phone no.|Telephone|Telephone number|Tel|Cell|Cell phone|Cell number|Contact number",
    kind: perName(phones),
    several: true,
    // A mobile number is read also beside another column of numbers.
    claims:
      /^(?:本人|个人|私人|常用|工作|联系){0,2}(?:手机|移动|手提|行动(?=电))(?:联系)?(?:电话|方式)?(?:号码?)?[\d一二]?$|^Phone [2-9] - Value$/u,
  },
  officePhone: {
    headings: `${OFFICE_PHONE_HEADINGS}|内线|内线电话|内线号码|分机|分机号|短号|小号|集团短号|虚拟网号|Extension`,
    kind: officePhones,
    several: true,
  },
  email: {
    headings: "邮箱|电子邮箱|电子邮件|邮箱地址|Email|Email address|Attendee email",
    fallback: "个人邮箱|企业邮箱|Work email|Contact email|Mail",
    kind: perName(email),
    isToldByValues: true,
  },
  duty: {
    headings: "团内职务|组内职务|会内职务|代表团职务|工作组职务|Duty|Duty in the group",
    fallback: "大会职务",
    kind: text(FIELDS.duty.limit),
  },
  groupRole: {
    headings: "团组负责人|Leads the group",
    kind: choice({ values: GROUP_ROLES, words: "people.groupRole", label: "people.fields.groupRole" }, (written) =>
      GROUP_ROLES.find((role) => ROLE_WORDS[role].test(written)),
    ),
  },
  presidiumDuty: {
    headings: "主席团职务|主席团|主席团成员|是否主席团成员|Presidium|Duty in the presidium",
    fallback: "大会职务",
    kind: presidiumDuty,
  },
  rank: {
    headings: "主席团排名|主席团排序|主席台排序|排名|Rank|Precedence|Order of precedence",
    fallback: "排序|位次|Order",
    kind: perName(readBy("a whole number", readRank)),
  },
  executiveGroup: {
    headings: "执行主席分组|执行主席组|执行主席|执行主席组别|Group of executive chairpersons",
    kind: readBy("一 to 六", readExecutiveGroup),
  },
  tableName: {
    headings:
      "桌号|桌次|桌位|桌名|餐桌|餐桌号|用餐桌号|晚宴桌号|Table|Table number|Table no.|Table #|Table name|Dinner table|Table assignment|Assigned table",
    kind: label(FIELDS.tableName.limit),
  },
  honorific: { headings: "尊称|Honorific|Courtesy title", kind: honorific },
  attendsOnline: {
    headings: "线上参会|是否线上参会|参会方式|参加方式|参会形式|Attends online|Attending online",
    kind: {
      ...onlineTick,
      read(at) {
        if (!saysAway(at.text)) return onlineTick.read(at)
        at.warn("marked_away", { annotation: at.text })
        return undefined
      },
      betrays: (cell: string) => readsAsOnline(cell) !== undefined,
      // 参会方式 may as well hold 出席 and 列席. A single sign is asked about.
      fits: (cell: string) => cell.length === 1 || (readsAsOnline(cell) ?? yesOrNo(cell, "needed")) !== null,
    } satisfies Kind<boolean>,
  },
  diet: {
    headings:
      "饮食|饮食禁忌|忌口|用餐需求|用餐要求|餐饮要求|Diet|Dietary requirements|Dietary|Dietary requirement|Dietary needs|Dietary restrictions|Dietary preferences|Dietary notes|Special diet|Special dietary requirements|Meal preference|Food requirements|Food allergies|Allergies|Allergens",
    kind: needsColumn(readDiet),
    several: true,
  },
  accessNeeds: {
    headings:
      "无障碍需求|Access needs|Access requirements|Accessibility|Accessibility needs|Accessibility requirements|Mobility needs|Special assistance|Reasonable adjustments",
    fallback: "Access|Mobility|Special needs",
    kind: needsColumn(readNeed),
    several: true,
  },
  wheelchair: { headings: "轮椅|是否需要轮椅|Wheelchair", kind: tick("needed") },
  nearExit: { headings: "靠近出入口|Near an exit", kind: tick("needed") },
  companions: { headings: "陪同人数|Companions", kind: count("人|名|位", 0, 9) },
  // An export has its own headings, and may have the others among its kept columns.
  fromDay: {
    headings: "任职起始日期|First day",
    fallback:
      "任期|任期起止|任期起止时间|任职起止时间|起止时间|任职期间|任职时间|任职日期|任职年月|任职起始时间|任职开始时间|当选时间|当选日期|任命时间|任命日期|补选时间|增补时间",
    kind: termStart,
  },
  untilDay: {
    headings: "任职截止日期|Last day",
    fallback:
      "离任时间|离任日期|离任年月|任职截止时间|任职结束时间|任职终止时间|卸任时间|卸任日期|辞职时间|辞职日期|辞任时间|免职时间|免职日期|终止时间|终止日期|资格终止时间|资格终止日期|离职时间|退出时间",
    kind: termEnd,
  },
  remark: {
    headings: "备注|需求|特殊需求|备注/需求|Remark|Remarks|Notes|Comments|Special requirements",
    fallback: "说明|其他",
    kind: {
      ...spaced(label(FIELDS.remark.limit)),
      holds: "any text, in which needs are found",
      join: (first: string, second: string) => clauses([first, second], officeLocale()),
    },
    several: true,
  },
} as const satisfies Columns<PeopleContext> & Record<FieldName, unknown>

export type PeopleColumn = keyof typeof PEOPLE_COLUMNS
export type PersonRow = ImportRow<ValuesOf<typeof PEOPLE_COLUMNS>>
