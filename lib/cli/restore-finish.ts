import { rm } from "node:fs/promises"
import { addErasures } from "@/lib/platform/backup/erasures"
import { bilingual } from "@/lib/platform/operator-language"
import { onDatabase } from "./database"
import { readUnfinishedRestore, unfinishedRestore } from "./restore-known"
import { sessionSecret } from "./secret"

/** Holds all sending, marks what had been sent and repeats the known erasures. Does nothing unless a restore is unfinished. */
export async function finishRestore(databaseUrl: string, data: string): Promise<void> {
  const known = await readUnfinishedRestore(data)
  if (!known) return
  const given = process.env.NEXTAUTH_SECRET
  // Erasing finds a person's numbers by digests that are keyed with the secret, and new links are made with it.
  if (known.erasures.length > 0 || known.knowsSent) process.env.NEXTAUTH_SECRET = sessionSecret(data)
  const { alreadySent, sentLater, erasedAgain } = await onDatabase(databaseUrl, async () => {
    const { OPERATOR } = await import("./account")
    const { catchUpAfterRestore } = await import("@/lib/workflows/restore/store/catch-up")
    return catchUpAfterRestore(OPERATOR, known)
  }).finally(() => {
    if (given === undefined) delete process.env.NEXTAUTH_SECRET
    else process.env.NEXTAUTH_SECRET = given
  })
  await addErasures(data, known.erasures)
  await rm(unfinishedRestore(data))
  console.log(
    `\n${bilingual(
      `备份中待发而此后已发出、不再发送的消息 ${alreadySent} 条；另有 ${sentLater} 条消息涉及备份之后的修改；再次清除个人信息 ${erasedAgain} 人。\n管理员处理之前，系统不发送任何消息。请登录后在“今天”页面处理，或执行 huiwu outbox。`,
      `Waiting messages of the backup that had been sent, and are not repeated: ${alreadySent}. Messages about later changes: ${sentLater}. People erased again: ${erasedAgain}.\nNothing is sent until an administrator has decided, on Today or with huiwu outbox.`,
    )}`,
  )
}
