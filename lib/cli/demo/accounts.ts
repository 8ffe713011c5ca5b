import type { Role } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"

export type DemoAccount = {
  loginName: string
  displayName: string
  role: Role
  words: string
  personName?: string
}

export const DEMO_ACCOUNTS: readonly DemoAccount[] = [
  { loginName: "admin", displayName: "系统管理员", role: "ADMINISTRATOR", words: "管理员 administrator" },
  { loginName: "zuzhi", displayName: "周海燕", role: "ORGANISER", words: "会务负责人 organiser" },
  { loginName: "shenhe", displayName: "陈国平", role: "CHECKER", words: "审核人 reviewer" },
  { loginName: "jingban", displayName: "苏波", role: "CLERK", words: "经办人 clerk", personName: "苏波" },
  { loginName: "mengang", displayName: "会堂门岗", role: "DOOR", words: "门岗 door staff" },
]

export const LONE_ORGANISER: DemoAccount = {
  loginName: "organiser",
  displayName: "Helen Carter",
  role: "ADMINISTRATOR",
  words: "organiser",
}

/** `database`: its name on an external server. `loader`: the function of load.ts that fills it. */
export type Demo = {
  readonly folder: string
  readonly database: string
  readonly loader: string
  readonly accounts: readonly DemoAccount[]
  readonly signInLabel: string
  readonly linkLabel: string
}

/** A county's congress in Chinese, and an association's assembly in English. */
export const DEMOS: Readonly<Record<Locale, Demo>> = {
  "zh-CN": {
    folder: "data/demo",
    database: "huiwu_demo",
    loader: "loadOffice",
    accounts: DEMO_ACCOUNTS,
    signInLabel: "登录 Sign in:",
    linkLabel: "一位代表的专属链接 One delegate's own page:",
  },
  en: {
    folder: "data/demo-en",
    database: "huiwu_demo_en",
    loader: "loadAssociation",
    accounts: [LONE_ORGANISER],
    signInLabel: "Sign in:",
    linkLabel: "One attendee's own page:",
  },
}
