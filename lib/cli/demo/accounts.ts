import type { Role } from "@/lib/kernel/actor"

export const DEMO_ACCOUNTS: readonly {
  loginName: string
  displayName: string
  role: Role
  words: string
  personName?: string
}[] = [
  { loginName: "admin", displayName: "系统管理员", role: "ADMINISTRATOR", words: "管理员 administrator" },
  { loginName: "zuzhi", displayName: "周海燕", role: "ORGANISER", words: "会务负责人 organiser" },
  { loginName: "shenhe", displayName: "陈国平", role: "CHECKER", words: "审核人 reviewer" },
  { loginName: "jingban", displayName: "苏波", role: "CLERK", words: "经办人 clerk", personName: "苏波" },
  { loginName: "mengang", displayName: "会堂门岗", role: "DOOR", words: "门岗 door staff" },
]
