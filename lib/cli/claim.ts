import { migrate } from "@/lib/platform/migrate"
import { bilingual } from "@/lib/platform/operator-language"
import { claimLink } from "./claim-link"
import { visitDatabase } from "./database"
import { options } from "./options"
import { publicAddress } from "./serve"

export async function run(argv: string[]): Promise<number> {
  const asked = options(argv)
  const database = await visitDatabase(asked.data)
  try {
    await migrate(database.url)
    const link = await claimLink(database.url, publicAddress(asked))
    if (link) {
      console.log(
        bilingual(
          "请在 24 小时内打开此链接，启用管理员账号：",
          `Open this link within 24 hours to make the administrator's account:\n\n  ${link}\n`,
        ),
      )
      return 0
    }
    console.error(bilingual("已有账号，不再生成启用链接。", "There are accounts already, so no link is given."))
    return 1
  } finally {
    await database.stop()
  }
}
