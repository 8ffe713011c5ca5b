const ANY_MONTH = { body: "standing", from: 1, until: 12 } as const
const SUMMER = { body: "standing", month: 8, from: 6, until: 9 } as const

/** Words with which the name of a paper ends: 报告 does, but not in 报告制度. */
const paper = (words: RegExp): RegExp => new RegExp(`(?:${words.source})(?=$|[，,；;、（(和及与并])`)

/**
 * What the law asks of a standing committee in a year. `month` is where it is usually put, within `from` and `until`. An item of an agenda
 * that fits `words` may be it. One agenda that has all `parts` is it: they read titles without 关于 and 的 (rules/topics.ts). `open`: the
 * title of a topic whose subject the office chooses. `orBody` may deal with it too.
 * The articles are named in messages/<language>/workflows/year.json.
 */
export const LAW_TOPICS = [
  {
    key: "supervisionPlan",
    body: "chairpersons",
    orBody: "standing",
    month: 2,
    from: 1,
    until: 12,
    words: /监督.{0,2}计划/,
    parts: [paper(/监督(?:工作)?计划/)],
  },
  { key: "environment", ...ANY_MONTH, month: 4, words: /环境状况/, parts: [paper(/环境状况.*目标完成情况报告/)] },
  {
    key: "specialReports",
    ...ANY_MONTH,
    month: 6,
    words: /专项工作报告|(?<!审计|审查)工作情况的?报告/,
    parts: [
      paper(
        /^(?!.*(?:审计|备案审查|建议|国有资产|债务))(?:.*专项工作报告|.{0,10}(?:政府|法院|检察院|监察委|监委).+工作情况报告)/,
      ),
    ],
    open: "听取和审议专项工作报告",
  },
  {
    key: "inspection",
    ...ANY_MONTH,
    month: 6,
    words: /执法检查|实施情况的?报告/,
    parts: [paper(/执法检查(?:情况)?报告|检查.+实施情况报告/)],
    open: "组织执法检查",
  },
  {
    key: "accounts",
    ...SUMMER,
    words: /决算/,
    parts: [paper(/批准.*决算(?:草案)?|决算(?:草案|（草案）|情况)?(?:[和及与].+)?报告/)],
  },
  { key: "audit", ...SUMMER, words: /审计工作报告/, parts: [paper(/审计工作报告/)] },
  {
    key: "halfYear",
    ...SUMMER,
    words: /(?:计划|预算)执行情况/,
    parts: [
      paper(/计划(?:执行情况)?(?:[和及与、].{0,12}预算)?执行情况报告/),
      paper(/预算(?:执行情况)?(?:[和及与、].{0,16}计划)?执行情况报告/),
    ],
  },
  { key: "assets", ...ANY_MONTH, month: 10, words: /国有资产/, parts: [paper(/国有资产管理情况(?:综合|专项)?报告/)] },
  { key: "debt", ...ANY_MONTH, month: 10, words: /政府.?债务/, parts: [paper(/政府.?债务管理情况报告/)] },
  { key: "fiveYears", ...ANY_MONTH, month: 10, words: /中期评估/, parts: [paper(/纲要.*中期评估(?:情况)?报告/)] },
  {
    key: "corrections",
    ...ANY_MONTH,
    month: 12,
    words: /审计.{0,10}整改/,
    parts: [paper(/审计.{0,10}问题整改(?:落实|工作)?情况报告/)],
  },
  { key: "filing", ...ANY_MONTH, month: 12, words: /备案审查/, parts: [paper(/备案审查(?:工作)?(?:情况)?报告/)] },
  {
    key: "suggestions",
    ...ANY_MONTH,
    month: 12,
    words: /建议.{0,10}办理/,
    parts: [paper(/代表.{0,6}建议.{0,10}办理(?:工作)?情况报告/)],
  },
] as const
export type LawTopic = (typeof LAW_TOPICS)[number]

export const lawOrigin = (key: LawTopic["key"] | "session"): string => `law ${key}`
export const lawTopicOf = (origin: string | null): LawTopic | undefined =>
  LAW_TOPICS.find(({ key }) => lawOrigin(key) === origin)

/** Five-year plans begin in 2021, 2026 and so on, and are assessed in their third year. */
export const isMidTerm = (year: number): boolean => year % 5 === 3
