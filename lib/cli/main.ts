import { bilingual } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { disableEnvFile, loadEnvFile } from "./env-file"
import { localeOf, normaliseLanguage } from "./language"
import { UsageError } from "./options"
import { refuseRemovedSettings } from "./removed-settings"
import { describeOptions, describeUsage, NEXT_LINE } from "./usage"

/**
 * A sub-command. Receives the arguments after its name and returns the exit code (0 success, 1 negative result, 2
 * invalid input).
 */
type Command = {
  readonly name: string
  readonly summary: readonly [zh: string, en: string]
  readonly run: (argv: string[]) => Promise<number>
}

export const commands: readonly Command[] = [
  {
    name: "start",
    summary: ["启动（生产）", "start the built product"],
    run: async (argv) => (await import("./start")).run(argv),
  },
  {
    name: "dev",
    summary: ["启动（开发）", "start for developers"],
    run: async (argv) => (await import("./dev")).run(argv),
  },
  {
    name: "demo",
    summary: ["带示例会议启动", "start with the sample session"],
    run: async (argv) => (await import("./demo")).run(argv),
  },
  {
    name: "backup",
    summary: ["备份到 FILE（backup verify FILE：试恢复）", "back up into FILE (backup verify FILE: try to restore it)"],
    run: async (argv) => (await import("./backup")).run(argv),
  },
  {
    name: "restore",
    summary: ["从 FILE 恢复（--force 覆盖）", "restore from FILE (--force overwrites)"],
    run: async (argv) => (await import("./restore")).run(argv),
  },
  {
    name: "repair-times",
    summary: [
      "先备份，再修正因数据库时区而偏移的时间",
      "back up, then repair times shifted by the database's time zone",
    ],
    run: async (argv) => (await import("./repair-times")).run(argv),
  },
  {
    name: "bundle",
    summary: ["打包为可离线安装的文件", "pack the built product for a network without a package registry"],
    run: async (argv) => (await import("./bundle")).run(argv),
  },
  {
    name: "doctor",
    summary: ["检查安装", "check the installation"],
    run: async (argv) => (await import("./doctor")).run(argv),
  },
  {
    name: "claim",
    summary: ["生成启用管理员账号的一次性链接", "print a one-time link to set up the administrator account"],
    run: async (argv) => (await import("./claim")).run(argv),
  },
  {
    name: "unlock",
    summary: ["解除账号 NAME 的锁定", "unlock the account NAME"],
    run: async (argv) => (await import("./account")).run("unlock", argv),
  },
  {
    name: "reset-password",
    summary: ["为账号 NAME 生成一次性密码", "give the account NAME a one-time password"],
    run: async (argv) => (await import("./account")).run("reset-password", argv),
  },
  {
    name: "sessions",
    summary: ["使账号 NAME 在所有设备上退出登录", "sign the account NAME out everywhere"],
    run: async (argv) => (await import("./account")).run("sessions", argv),
  },
  {
    name: "token",
    summary: [
      "token create NAME --user LOGIN：生成接口令牌",
      "token create NAME --user LOGIN: make a token for the API",
    ],
    run: async (argv) => (await import("./token")).run(argv),
  },
  {
    name: "audit",
    summary: ["audit verify：核对操作记录是否被改动", "audit verify: prove that the audit log is whole"],
    run: async (argv) => (await import("./audit")).run(argv),
  },
  {
    name: "mail",
    summary: ["mail retry：重新发送所有发送失败的邮件", "mail retry: send all failed mails again"],
    run: async (argv) => (await import("./mail")).run(argv),
  },
  {
    name: "outbox",
    summary: ["恢复备份后，查看并处理待发消息", "after a restore, show the waiting messages and decide about them"],
    run: async (argv) => (await import("./outbox")).run(argv),
  },
  {
    name: "reset-second-factor",
    summary: ["重置账号 NAME 的动态验证码", "reset the verification codes of the account NAME"],
    run: async (argv) => (await import("./account")).run("reset-second-factor", argv),
  },
  {
    name: "set-email",
    summary: ["设置账号 NAME 的邮箱", "set the email address of the account NAME"],
    run: async (argv) => (await import("./account-email")).run(argv),
  },
  {
    name: "one-administrator",
    summary: ["取消三员分设，由账号 NAME 担任管理员", "make the account NAME the administrator in place of three"],
    run: async (argv) => (await import("./account")).run("one-administrator", argv),
  },
  {
    name: "names",
    summary: ["names sort|why：按笔画排序，比对先后", "names sort|why: sort names by strokes, ask why one comes first"],
    run: async (argv) => (await import("./names")).run(argv),
  },
  {
    name: "conflicts",
    summary: ["检查日程冲突", "find conflicts in a schedule"],
    run: async (argv) => (await import("./conflicts")).run(argv),
  },
  {
    name: "rooms",
    summary: ["rooms free：查询可用会场和时间", "rooms free: find rooms and times that are free and fit"],
    run: async (argv) => (await import("./rooms")).run(argv),
  },
  {
    name: "arrange",
    summary: ["自动安排会议：PROBLEM.json", "arrange meetings automatically: PROBLEM.json"],
    run: async (argv) => (await import("./arrange")).run(argv),
  },
  {
    name: "dispatch",
    summary: ["自动派车：PROBLEM.json", "dispatch cars automatically: PROBLEM.json"],
    run: async (argv) => (await import("./dispatch")).run(argv),
  },
  {
    name: "seat",
    summary: ["按文件排座（seat order：主席台次序）", "seat a meeting from files (seat order: order of a rostrum)"],
    run: async (argv) => (await import("./seat")).run(argv),
  },
  {
    name: "print",
    summary: ["从座次方案文件印制 PDF", "print a PDF from a seating plan's file"],
    run: async (argv) => (await import("./print")).run(argv),
  },
  {
    name: "rostrum",
    summary: ["主席台座次排列", "the order of a rostrum: who sits where"],
    run: async (argv) => (await import("./rostrum")).run(argv),
  },
  {
    name: "lodge",
    summary: ["按客房表和住宿人员表分配房间", "allocate hotel rooms from a table of rooms and one of guests"],
    run: async (argv) => (await import("./lodge")).run(argv),
  },
  {
    name: "due",
    summary: ["计算期限的最后一天", "the last day of a period"],
    run: async (argv) => (await import("./due")).run(argv),
  },
  {
    name: "quorum",
    summary: ["计算法定人数", "whether enough members are present"],
    run: async (argv) => (await import("./quorum")).run(argv),
  },
  {
    name: "absences",
    summary: ["按缺席规则核查考勤表", "hold a list of attendance against absence rules"],
    run: async (argv) => (await import("./absences")).run(argv),
  },
  {
    name: "suggestions",
    summary: [
      "核查建议办理台账：逾期和不满意",
      "find late, overdue and badly rated replies in a ledger of suggestions",
    ],
    run: async (argv) => (await import("./suggestions")).run(argv),
  },
  {
    name: "count",
    summary: ["核对计票单并确定当选人", "check count sheets and find who is elected"],
    run: async (argv) => (await import("./count")).run(argv),
  },
  {
    name: "event",
    summary: ["event export|import：导出、导入活动文件", "event export|import: a whole event as one file"],
    run: async (argv) => (await import("./event")).run(argv),
  },
  {
    name: "check",
    summary: ["检查活动文件 FILE", "run all checks on the event file FILE"],
    run: async (argv) => (await import("./check")).run(argv),
  },
  {
    name: "bench",
    summary: ["测量速度", "measure speed"],
    run: async (argv) => (await import("./bench")).run("bench", argv),
  },
  {
    name: "drill",
    summary: ["演练：大量并发、慢速连接、损坏的文件", "drill: many at once, slow connections, damaged files"],
    run: async (argv) => (await import("./bench")).run("drill", argv),
  },
  {
    name: "migration:new",
    summary: ["写下一个迁移（开发）", "write the next migration (developers)"],
    run: async (argv) => (await import("./migrations")).create(argv),
  },
]

function help(): string {
  const rows = commands.map(({ name, summary: [zh, en] }) => `  ${name.padEnd(18)} ${bilingual(zh, en, NEXT_LINE)}`)
  return [
    bilingual("用法", "Usage: huiwu <command> [options] | huiwu <command> --help | huiwu --version", " "),
    "",
    ...rows,
    "",
    ...describeOptions(),
  ].join("\n")
}

async function printCommandHelp({ name, summary, run }: Command, argv: string[]): Promise<number> {
  console.log(`${bilingual(...summary)}\n`)
  const usage = await describeUsage(name, argv)
  if (usage === null) return run(["--help"])
  console.log(usage)
  return 0
}

/** Runs the sub-command named by the first word. */
async function dispatch(argv: readonly string[]): Promise<number> {
  const [name, ...rest] = argv[0] === "--lang" && argv.length === 2 ? [] : argv
  if (!name || name === "help" || name === "--help" || name === "-h") {
    console.log(help())
    return name ? 0 : 2
  }
  if (name === "--version") {
    console.log((await import("@/lib/platform/health")).productVersion())
    return 0
  }
  const command = commands.find((candidate) => candidate.name === name)
  if (!command) {
    console.error(bilingual(`命令“${name}”不存在。`, `There is no command “${name}”.\n\n${help()}`, " "))
    return 2
  }
  if (rest.includes("--help") || rest.includes("-h")) return printCommandHelp(command, rest)
  // What works on invented data must never reach the installation's database or mail server.
  if (["demo", "bench", "drill"].includes(name) || (name === "dev" && rest.includes("--demo"))) disableEnvFile()
  else loadEnvFile()
  refuseRemovedSettings()
  return command.run(rest)
}

export async function main(argv: readonly string[]): Promise<number> {
  try {
    const words = normaliseLanguage(argv)
    process.env.HUIWU_COMMAND_LANGUAGE = localeOf(words)
    return await dispatch(words)
  } catch (error) {
    if (!(error instanceof LauncherError)) throw error
    console.error(error.message)
    return error instanceof UsageError ? 2 : 1
  } finally {
    delete process.env.HUIWU_COMMAND_LANGUAGE
  }
}
