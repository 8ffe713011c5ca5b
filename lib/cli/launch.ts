import { once } from "node:events"
import { existsSync } from "node:fs"
import { migrate } from "@/lib/platform/migrate"
import { bilingual } from "@/lib/platform/operator-language"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { knownMigrations } from "@/lib/platform/schema-version"
import { runApart } from "./apart"
import { automaticBackups } from "./backup-automatic"
import { keyFingerprint } from "./backup-key"
import { openDatabase } from "./database"
import { markExternal, warnOfMissingUrl } from "./external-mark"
import { keepServing } from "./keep-serving"
import { howToReach } from "./listen"
import type { Options } from "./options"
import { refuseShiftedTimes } from "./repair-times/detect"
import { unfinishedRestore } from "./restore-known"
import { answers, FIRST_START, portIsFree, publicAddress, ready, refuseBlockedPort, serve } from "./serve"
import { markAsServed } from "./serving-lock"

export type Launch = Options & {
  readonly mode: "start" | "dev"
  readonly extra?: Readonly<Record<string, string>>
  /** In place of the installation's database. */
  readonly openDatabase?: typeof openDatabase
  /**
   * Runs after the migrations and before the web server, e.g. to load the sample. The result is printed when everything
   * is ready. `stopped` is aborted when the operator does not want to wait.
   */
  readonly prepare?: (databaseUrl: string, stopped: AbortSignal) => Promise<string>
}

/**
 * Starts the database, migrates it and keeps the web server running. Stops them in the opposite order on SIGTERM or
 * SIGINT, and returns when everything has ended.
 */
export async function launch(input: Launch): Promise<number> {
  const stopped = new AbortController()
  const signalled = once(stopped.signal, "abort").then(() => undefined)
  const onSignal = (): void => stopped.abort()
  process.on("SIGTERM", onSignal)
  process.on("SIGINT", onSignal)

  await portIsFree(input.port, input.host)
  await refuseBlockedPort(input)
  const database = await (input.openDatabase ?? openDatabase)(input.data)
  let unmark: (() => Promise<void>) | undefined
  try {
    unmark = await markAsServed(database.url)
    console.log(bilingual(database.which.zh, database.which.en, " — "))
    // Samples and databases of developers can be made again.
    const isReal = input.mode === "start" && !input.prepare
    if (isReal && !database.embedded) await markExternal(input.data)
    const backups = isReal ? automaticBackups(input, database.url) : null
    const extra = { HUIWU_KEY_FINGERPRINT: (isReal && keyFingerprint(input)) || "", ...input.extra }
    const { applied } = await migrate(database.url, undefined, backups?.beforeUpgrade)
    if (applied[0] === knownMigrations()[0])
      console.log(bilingual("数据库已建立", `Database created: ${applied.at(-1)}`, " "))
    else if (applied.length > 0) console.log(bilingual("数据库已升级", `Database upgraded: ${applied.join(", ")}`, " "))
    await refuseShiftedTimes(database.url)
    if (existsSync(unfinishedRestore(input.data)))
      await runApart("lib/cli/restore-finish", "finishRestore", [database.url, input.data])
    const prepared = await input.prepare?.(database.url, stopped.signal).catch((error: unknown) => {
      if (!stopped.signal.aborted) throw error
    })
    if (stopped.signal.aborted) return 0
    await grantToProgram(database.url, database.programUrl)
    console.log(bilingual("正在启动网站", "Starting the web server", " "))
    const address = publicAddress(input)
    await keepServing({
      start: () => serve({ ...input, extra, databaseUrl: database.programUrl }),
      ready: (child, isFirst) => ready(child, input, isFirst ? FIRST_START : undefined),
      answers: () => answers(input),
      signalled,
      onReady: async () => {
        backups?.start()
        console.log(`\n${bilingual("会务已就绪", `Huiwu is ready: ${address}`, " ")}`)
        // Signals sent to npx or npm do not always reach this process.
        console.log(bilingual("停止", `To stop: Ctrl-C, kill ${process.pid}`, " "))
        if (prepared) console.log(prepared)
        console.log(`\n${howToReach(input)}`)
        const link = input.prepare
          ? null
          : await runApart<string | null>("lib/cli/claim-link", "claimLink", [database.url, address])
        if (link)
          console.log(
            `\n${bilingual("尚无账号。请在 24 小时内打开此链接，启用管理员账号：", `There are no accounts yet. Open this link within 24 hours to make the administrator's:\n\n  ${link}\n`)}`,
          )
        warnOfMissingUrl(input.data)
      },
    })
  } finally {
    await unmark?.()
    await database.stop()
    process.off("SIGTERM", onSignal)
    process.off("SIGINT", onSignal)
  }
  console.log(bilingual("已停止。", "Stopped.", " "))
  return 0
}
