import type { Locale } from "@/lib/kernel/locale"
import { bilingual } from "@/lib/platform/operator-language"
import { localeOf } from "./language"

const SERVING = "[--port N] [--host ADDRESS] [--tls-key FILE --tls-cert FILE] [--data DIR]"
const BACKUP_KEY = "[--key FILE | --plain]"
const ACCOUNT = "NAME [--data DIR]"

/** What follows the name, for the operators' commands. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  start: `${SERVING} ${BACKUP_KEY}`,
  dev: `[--demo] ${SERVING}`,
  demo: `[--language en] ${SERVING}`,
  backup: `[verify] FILE | --copied-to PLACE [--data DIR] ${BACKUP_KEY}`,
  restore: `FILE [--force [--no-copy]] [--data DIR] ${BACKUP_KEY}`,
  "repair-times": "[--data DIR] [--key FILE]",
  bundle: "[FILE.tar.gz | --folder DIR | --sbom FILE]",
  doctor: "[--port N] [--data DIR] [--key FILE] [--key-kept]",
  claim: "[--port N] [--data DIR]",
  unlock: ACCOUNT,
  "reset-password": ACCOUNT,
  "set-email": "NAME ADDRESS|none [--data DIR]",
  sessions: ACCOUNT,
  "reset-second-factor": ACCOUNT,
  "one-administrator": ACCOUNT,
  audit: "verify [CHECK CODE] [--data DIR]",
  mail: "retry [--data DIR]",
  outbox: "[send | discard-old | discard-all] [--data DIR]",
  bench: "[PART … | all] [--json] [--as-built]",
  drill: "[PART …] [--seconds N] [--times N]",
  "migration:new": "NAME",
}

export const NEXT_LINE = `\n${" ".repeat(21)}`

/** The options that the help explains. Each entry begins with its flag. */
export const describeOptions = (): string[] => [
  `  --port N           ${bilingual("端口（默认 3000）", "port (default 3000)", " ")}`,
  `  --host ADDRESS     ${bilingual("监听地址（默认仅本机；已设置 HUIWU_URL 的，默认全部）", "address to listen on (default: this machine only, or all when HUIWU_URL names another)", NEXT_LINE)}`,
  `  --tls-key FILE --tls-cert FILE${NEXT_LINE}${bilingual("以 https 提供服务：私钥和证书（PEM）", "serve https with this key and certificate (PEM)", " ")}`,
  `  --data DIR         ${bilingual("数据目录（默认 HUIWU_DATA 或 ./data，示例为 data/demo）", "data directory (default HUIWU_DATA or ./data; data/demo for the demo)", NEXT_LINE)}`,
  `  --key FILE         ${bilingual("备份口令所在的文件（默认数据目录的 secret）", "file with the passphrase of backups (default: secret)", " ")}`,
  `  --plain            ${bilingual("备份不加密", "backups without encryption", " ")}`,
  `  --no-copy          ${bilingual("restore --force：不备份被替换的内容", "restore --force: do not back up what is replaced", " ")}`,
  `  --key-kept         ${bilingual("doctor：确认备份密钥已另行保管", "doctor: confirm that a copy of the backups' key is kept elsewhere", " ")}`,
  `  --copied-to PLACE  ${bilingual("backup：记录自动备份已由脚本复制到该处", "backup: record that your script has copied the automatic backups there", " ")}`,
  `  --sbom FILE        ${bilingual("bundle：仅生成软件物料清单", "bundle: write only the bill of materials (CycloneDX)", " ")}`,
  `  --language en      ${bilingual("以英文输出；demo：载入英文示例", "print in English; demo: load the English sample", " ")}`,
  `  --demo             ${bilingual("dev：载入示例数据", "dev: load the sample data", " ")}`,
]

type Translate = typeof import("@/lib/platform/messages").wordsFor

/** The commands whose usage is a message. */
const TRANSLATED: Readonly<Record<string, (words: Translate, locale: Locale) => string>> = {
  arrange: (words, locale) => words(locale, "commands")("arrange.usage"),
  conflicts: (words, locale) => words(locale, "conflicts")("report.usage"),
  names: (words, locale) => `${words(locale, "names")("usage")}\n${words(locale, "names")("why.usage")}`,
  print: (words, locale) => words(locale, "commands")("print.usage"),
  rooms: (words, locale) => words(locale, "finder")("cli.usage"),
  seat: (words, locale) => words(locale, "commands")("seat.usage"),
}

const flagsIn = (text: string): string[] => text.match(/--[a-z-]+/g) ?? []

/** How a command is called. Null for one that answers `--help` itself. */
export async function describeUsage(name: string, argv: string[]): Promise<string | null> {
  const synopsis = ARGUMENTS[name]
  if (synopsis) {
    const options = describeOptions().filter((option) =>
      flagsIn(option).some((flag) => flagsIn(synopsis).includes(flag)),
    )
    return [bilingual("用法", `Usage: huiwu ${name} ${synopsis}`, " "), ...options].join("\n")
  }
  const translated = TRANSLATED[name]
  if (!translated) return null
  const { wordsFor } = await import("@/lib/platform/messages")
  return translated(wordsFor, localeOf(argv))
}
