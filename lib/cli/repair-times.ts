import { clock } from "@/lib/platform/clock"
import { reasonOf } from "@/lib/platform/log"
import { migrate } from "@/lib/platform/migrate"
import { bilingual } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { onDatabase, openDatabase, refuseNeverStarted } from "./database"
import { refuseMissingUrl } from "./external-mark"
import { type Options, options } from "./options"
import { findShiftedTimes } from "./repair-times/detect"
import { type Repaired, repairTimes } from "./repair-times/repair"
import { keepReplaced } from "./restore"
import { hasSecret, sessionSecret } from "./secret"
import { withoutServers } from "./serving-lock"

const failed = (reason: string): LauncherError =>
  new LauncherError(`修正失败，时间未作改动：${reason}`, `The repair failed, and no time was changed: ${reason}`)

async function backUpAndRepair(asked: Options, url: string): Promise<Repaired> {
  // Corrections carry personal links, which are derived from the secret.
  if (!hasSecret(asked.data))
    throw new LauncherError(
      `${asked.data} 中没有 secret。请使用 --data 指定启动时所用的数据目录。`,
      `There is no secret in ${asked.data}. Name the data directory of the start with --data.`,
    )
  await keepReplaced(asked, url)
  await migrate(url)
  process.env.NEXTAUTH_SECRET = sessionSecret(asked.data)
  const outcome = await onDatabase(url, () => repairTimes(clock.now())).catch((error: unknown) => {
    throw error instanceof LauncherError ? error : failed(reasonOf(error))
  })
  if (!outcome.ok) throw failed(JSON.stringify(outcome.refusal))
  return outcome.value
}

function report({ rows, notified }: Repaired): void {
  console.log(
    bilingual(
      `已修正 ${rows} 条记录的时间，可以启动。`,
      `The times of ${rows} rows are repaired. You can start Huiwu now.`,
    ),
  )
  if (notified.length > 0)
    console.log(
      `\n${bilingual("下列活动已发布更正后的时间。通知在启动后发出，无法送达的列入“待通知”：", "Corrected times are published for these events. Notices go out after the start, or wait on Today to be passed on:")}`,
    )
  for (const { title, people } of notified) console.log(`  ${title}: ${people} ${bilingual("人", "people", " ")}`)
  console.log(
    `\n${bilingual("公文和印制件须重新制作。须核对的事项见 docs/operating/zh-CN/upgrading.md。", "Letters and prints must be made again. docs/operating/upgrading.md lists what to check.")}`,
  )
}

/** `huiwu repair-times`: repairs what an earlier release wrote on a PostgreSQL whose zone is not UTC. */
export async function run(argv: string[]): Promise<number> {
  const asked = options(argv)
  refuseMissingUrl(asked.data)
  const { url, stop } = await openDatabase(asked.data)
  try {
    await refuseNeverStarted(url)
    if (await findShiftedTimes(url, "all")) report(await withoutServers(url, () => backUpAndRepair(asked, url)))
    else console.log(bilingual("未发现偏移的时间，未作改动。", "No shifted times were found. Nothing was changed."))
    return 0
  } finally {
    await stop()
  }
}
