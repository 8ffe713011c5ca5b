import { existsSync } from "node:fs"
import path from "node:path"
import { parseArgs } from "node:util"
import { englishDetail } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { defaultHost, readTls, type Tls } from "./listen"

export type Options = {
  readonly port: number
  /** Undefined = all addresses. */
  readonly host: string | undefined
  readonly tls: Tls | null
  readonly data: string
  readonly force: boolean
  /** For `restore --force`: do not back up what is replaced. */
  readonly noCopy: boolean
  /** File that holds the passphrase of a back-up. */
  readonly key: string | undefined
  /** Back-ups without encryption. */
  readonly plain: boolean
  /** For `doctor`: the operator confirms that a copy of the key of back-ups is kept elsewhere. */
  readonly keyKept: boolean
  /** For `backup`: where the operator's own job has copied the automatic backups. */
  readonly copiedTo: string | undefined
  /** Words that are no option. */
  readonly rest: readonly string[]
}

/** Bad input of the command line: exit code 2. */
export class UsageError extends LauncherError {}

function read(argv: string[]) {
  try {
    return parseArgs({
      args: argv,
      allowPositionals: true,
      options: {
        port: { type: "string" },
        host: { type: "string" },
        "tls-key": { type: "string" },
        "tls-cert": { type: "string" },
        lang: { type: "string" },
        data: { type: "string" },
        force: { type: "boolean", default: false },
        "no-copy": { type: "boolean", default: false },
        key: { type: "string" },
        plain: { type: "boolean", default: false },
        "copied-to": { type: "string" },
        "key-kept": { type: "boolean", default: false },
      },
    })
  } catch (error) {
    throw new UsageError(
      `参数有误：${(error as Error).message}`,
      `${englishDetail(`${(error as Error).message}\n`)}See huiwu help.`,
    )
  }
}

export const isInPackages = (folder: string): boolean => folder.split(path.sep).includes("node_modules")

/** npm replaces what lies in node_modules at the next installation, and the data would go with it. */
function dataDirectory(asked: string): string {
  const data = path.resolve(asked)
  if (!isInPackages(data)) return data
  throw new UsageError(
    `数据目录 ${data} 位于 node_modules 内，重新安装时会被删除。请使用 --data 指定其他目录。`,
    `The data directory ${data} lies inside node_modules, where the next installation would delete it. Name another with --data.`,
  )
}

/** Without quotes, the shell splits `--data 会议 数据` in two, and a command would work on a new, empty directory. */
function refuseSplitPath(argv: readonly string[]): void {
  const words = argv.includes("--data") ? argv.slice(argv.indexOf("--data") + 1) : []
  const meant = words
    .slice(1)
    .map((_, at) => words.slice(0, at + 2).join(" "))
    .find((joined) => existsSync(joined))
  if (meant)
    throw new UsageError(
      `含空格的路径请加引号：--data "${meant}"`,
      `Put paths with spaces in quotes: --data "${meant}"`,
    )
}

/** Options every command understands; the data directory defaults to HUIWU_DATA, then `fallback`. */
export function options(argv: string[], fallback = "data"): Options {
  const { values, positionals } = read(argv)
  refuseSplitPath(argv)
  const port = Number(values.port ?? process.env.PORT ?? 3000)
  if (!Number.isInteger(port) || port < 1 || port > 65535) {
    throw new UsageError(`端口应为 1 至 65535 的整数。`, "The port must be a whole number from 1 to 65535.")
  }
  return {
    port,
    host: (values.host ?? process.env.HUIWU_HOST) || defaultHost(),
    tls: readTls(values["tls-key"] ?? process.env.HUIWU_TLS_KEY, values["tls-cert"] ?? process.env.HUIWU_TLS_CERT),
    data: dataDirectory(values.data ?? process.env.HUIWU_DATA ?? fallback),
    force: values.force,
    noCopy: values["no-copy"],
    key: values.key,
    plain: values.plain,
    keyKept: values["key-kept"],
    copiedTo: values["copied-to"],
    rest: positionals,
  }
}
