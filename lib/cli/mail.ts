import { bilingual } from "@/lib/platform/operator-language"
import { onDatabase, visitDatabase } from "./database"
import { options, UsageError } from "./options"

/** `huiwu mail retry`: sends every mail again that was given up. */
export async function run(argv: string[]): Promise<number> {
  const { data, rest } = options(argv)
  if (rest.join(" ") !== "retry") throw new UsageError("用法：huiwu mail retry", "Usage: huiwu mail retry")
  const database = await visitDatabase(data)
  try {
    const done = await onDatabase(database.url, async () => {
      const { retryAllMail } = await import("@/lib/core/notices/store/retry-mail")
      return retryAllMail({ kind: "system", name: "command line" }, new Date())
    })
    const count = done.ok ? done.value : 0
    console.log(bilingual(`${count} 封发送失败的邮件将重新发送。`, `${count} failed mails will be sent again.`, " "))
    return 0
  } finally {
    await database.stop()
  }
}
