import { IntlMessageFormat } from "intl-messageformat"
import { describe, expect, it } from "vitest"
import type { Locale } from "@/lib/kernel/locale"
import type { Words } from "@/lib/kernel/message-files"
import { messagesOf } from "@/lib/platform/messages"

/** The office's word for a thing, and other words for it that messages do not use. */
const OFFICE_WORDS: readonly (readonly [use: string, not: RegExp])[] = [
  ["桌牌", /桌签|席卡|名签|台签/],
  ["座位", /位子|(?<!表决)席位/],
  ["无障碍座位", /轮椅(席位|座位)/],
  ["未排座", /未排(?!座|定)/],
  ["取消座位", /(?<!台)下座|离座|撤座/],
  ["停用、恢复使用", /坏了|修好|用不了|不能用(?!于)/],
  ["排位依据", /为何在此/],
  ["权重", /看得多重|分量/],
  ["规则级别", /轻重/],
  ["视图", /看法/],
  ["查询", /查找|搜索|找(?!到)/],
  ["未找到", /没有找到|找不到/],
  ["添加", /加上|(?<![添增])加一/],
  ["移除、删除", /去掉|删去|拿走|撤掉/],
  ["复制", /照搬|照样|照抄/],
  ["导入、导出", /读入|(?<!另)存为/],
  ["解除锁定", /解锁/],
  ["委托出席", /替会|(?<!人)代会|委托他人|代为出席/],
  ["注明理由", /说明理由|保留意见|放行/],
  ["会务负责人", /组织者/],
  ["参加人员", /与会者|参加的人(?!员)|参会人员/],
  ["专属链接", /个人链接/],
  ["启用（管理员账号）", /认领/],
  ["印刷字体", /(打印|印制)字体/],
  ["未写明、缺少", /没有写/],
  ["待审批", /待批(?!准)/],
  ["他人、其他", /(?<!类)别人|别的|别处/],
  ["重试", /再试/],
  ["不填、选填", /留空(?=就|则|时)|可不填/],
  ["有误、不正确", /不对(?!应)/],
  ["无法、不能", /不了|不出来|看不懂|认不出/],
  ["冲突、重叠", /撞|挨/],
  ["尚未", /还没/],
  ["过大、过长", /太[大小长短多少高低远近]/],
  ["须", /[^重主需简纪必紧]要(?=审批|批准|重新|先|等|由|有|在|到|换|写|填)/],
  ["处理方式、原因", /怎么|怎样|什么|为何|多少/],
  ["人员、操作人", /谁|哪[里儿个些位]/],
  ["该、本、此", /[这那][个里些样次场项张份间是]/],
  ["撤销", /撤消|还原|回退|(恢复|退回|撤回)到?上一步/],
  ["（书面语）", /看看|一下|好了|东西|时候|[啦吧呢吗嘛]/],
]

/** Names of products, formats, keys and file parts: the only Latin words of a Chinese sentence. */
const NAMES = new Set(
  [
    "Word doc docx wps rtf et txt Excel WPS JavaScript pretix frab Pentabarf iCalendar huiwu seat",
    "PDF OFD SVG JPG PNG WebP JSON XML UTF GB KB MB DOCTYPE BEGIN END VCALENDAR RANGE PT pdf json xml xls xlsx csv ics hall",
    "Exchange Online IP PEM Microsoft Entra Google Workspace Gmail QQ OAuth SMTP ID",
    "Esc Ctrl Alt Shift Tab Delete PageUp PageDown schedule index strokes points travel null wd",
  ].flatMap((line) => line.split(" ")),
)

/** English messages that quote what stands in the office's own files. */
const QUOTES_FILES = [
  "import.problems.unknown_presidium_duty",
  "import.problems.unknown_executive_group",
  "cars.line.example",
  "people.groups.shortHint",
  "schedule.form.scopeHint",
  "schedule.form.chairHint",
  "venues.hall.rowStyles.chinese",
]

type Part = { type: number; value: string; options?: Record<string, { value: Part[] }>; children?: Part[] }
type Said = { readonly key: string; readonly text: string }

/** The texts a message can say: literal parts, with every branch and argument set apart by a line break. */
const textOf = (parts: readonly Part[]): string =>
  parts
    .map((part) => {
      if (part.type === 0) return part.value
      const inside = [
        ...Object.values(part.options ?? {}).map(({ value }) => textOf(value)),
        textOf(part.children ?? []),
      ]
      return `\n${inside.join("\n")}\n`
    })
    .join("")

const flat = (words: Words, prefix = ""): [string, string][] =>
  Object.entries(words).flatMap(([key, value]): [string, string][] =>
    typeof value === "string" ? [[prefix + key, value]] : flat(value, `${prefix}${key}.`),
  )

/** What readers of a language are told; without the usage of commands, which quotes what is typed. */
const saidIn = (locale: Locale): Said[] =>
  flat(messagesOf(locale))
    .filter(([key]) => !key.toLowerCase().endsWith("usage"))
    .map(([key, message]) => ({ key, text: textOf(new IntlMessageFormat(message, locale).getAst() as Part[]) }))

const faults = (said: readonly Said[], fault: RegExp): string[] =>
  said.flatMap(({ key, text }) => {
    const found = fault.exec(text)
    return found ? [`${key}: ${found[0]}`] : []
  })

describe("Chinese, as an office writes it", () => {
  // Titles of books and rules are quoted as they are.
  const chinese = saidIn("zh-CN").map(({ key, text }) => ({ key, text: text.replace(/《[^》]*》/g, "《》") }))

  it.each(OFFICE_WORDS)("says %s", (_, not) => {
    expect(chinese.length).toBeGreaterThan(2000)
    // A deputy's substitute is 委托出席. Offices call somebody who takes another's place for a unit 替会.
    expect(faults(chinese, not).filter((fault) => !/^unit(?:Papers|Table)\..*: 替会$/.test(fault))).toEqual([])
  })

  it("quotes with “” and ‘’", () => {
    expect(faults(chinese, /[「」『』"]/)).toEqual([])
  })

  it("has full-width punctuation and no spaces between characters", () => {
    const rows = chinese.filter(({ key }) => key !== "venues.hall.rowStyles.chinese")
    expect(faults(rows, /\p{Script=Han}[,;:?!()]|[,;:?!()]\p{Script=Han}|\p{Script=Han} \p{Script=Han}/u)).toEqual([])
    expect(faults(rows, /\.\.\.|……|。。/)).toEqual([])
  })

  it("has no English words but names and the options of commands", () => {
    const foreign = chinese.flatMap(({ key, text }) =>
      (text.replace(/--[a-z-]+|huiwu event import/g, "").match(/[A-Za-z]{2,}/g) ?? [])
        .filter((word) => !NAMES.has(word))
        .map((word) => `${key}: ${word}`),
    )
    expect(foreign).toEqual([])
  })
})

describe("English, in plain words", () => {
  const english = saidIn("en")

  it("has no Chinese characters or marks, except where it quotes the office's files", () => {
    const own = english.filter(({ key }) => !QUOTES_FILES.includes(key))
    expect(faults(own, /[\p{Script=Han}，。：；、？！（）「」《》]/u)).toEqual([])
  })

  it.each([
    ["email", /\be-mail/i],
    ["backup", /\bback-up/i],
    ["list of people", /(?<!duty )\broster/i],
    ["deputy", /\bdelegates?\b/i],
    ["organisation", /\bunits? (and|or) post/i],
    ["weekly schedule", /\bweek(ly)? list\b/i],
    ["Review and notify", /\b(preview|review) and publish$/im],
    ["without a seat", /\bunseat/i],
    ["email, log: sentence case", /^[A-Z][a-z]+ (Log|Plan|List|Map|Card|Cards|Room|Rooms|Meeting|Meetings|Settings)$/m],
  ])("says %s", (_, not) => {
    expect(english.length).toBeGreaterThan(2000)
    expect(faults(english, not)).toEqual([])
  })

  it.each([
    ["tasks.", "confirm", /\baccept/i],
    ["arrangement.", "session", /\bmeeting/i],
    ["notices.standing.", "coming", /\battending/i],
  ])("in %s says %s, as the screens beside it do", (prefix, _, not) => {
    const own = english.filter(({ key }) => key.startsWith(prefix))
    expect(own.length).toBeGreaterThan(5)
    expect(faults(own, not)).toEqual([])
  })

  it("says attendee and place card, except in the headings and sheet names of exports, which programs read", () => {
    const headings = ["bookings.weekly.columns.people", "documents.column.people", "schedule.importing.fields.scope"]
    const onScreen = english.filter(({ key }) => !headings.includes(key) && !key.startsWith("documents.sheet."))
    expect(faults(onScreen, /\b(?:participant|name card)s?\b/i)).toEqual([])
  })
})

describe("one word for taking back", () => {
  const UNDO = /\bund(o|oes|oing|one|id)\b/i
  /** Removal from office is a term of the law. */
  const CHINESE_UNDO = /撤销(?!职务)/
  const keysWith = (locale: Locale, word: RegExp): string[] =>
    saidIn(locale)
      .filter(({ text }) => word.test(text))
      .map(({ key }) => key)
  const chinese = keysWith("zh-CN", CHINESE_UNDO)
  const english = keysWith("en", UNDO)

  it("says 撤销 only where English says undo", () => {
    expect(chinese.length).toBeGreaterThan(50)
    expect(chinese.filter((key) => !english.includes(key))).toEqual([])
  })

  it("says undo only where Chinese says 撤销", () => {
    expect(english.filter((key) => !chinese.includes(key))).toEqual([])
  })
})

it.each(["zh-CN", "en"] as const)("no organiser reads the name of a setting of the server: %s", (locale) => {
  expect(faults(saidIn(locale), /\b[A-Z]+_[A-Z_]+\b/)).toEqual([])
})
