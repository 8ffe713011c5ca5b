import type { Verified } from "@/lib/core/audit/queries/verify"
import { bilingual, englishDetail } from "@/lib/platform/operator-language"
import { onDatabase, visitDatabase } from "./database"
import { options, UsageError } from "./options"

const usage = (): UsageError =>
  new UsageError("用法：huiwu audit verify [校验码]", "Usage: huiwu audit verify [CHECK CODE]")

/** What the check found, as lines for the operator. */
export function report({ seals, entries, removed, erased, unsealed, faults, first, anchor }: Verified): string[] {
  const lines = [
    ...bilingual(
      `已核对 ${entries} 条操作记录（${seals} 次封存），${unsealed} 条尚未封存。`,
      `Checked ${entries} audit entries in ${seals} seals; ${unsealed} are not sealed yet.`,
    ).split("\n"),
  ]
  if (removed > 0) lines.push(bilingual(`到期删除 ${removed} 条。`, `${removed} were removed by age.`, " "))
  if (erased > 0) lines.push(bilingual(`${erased} 条已清除个人信息。`, `Personal data was erased from ${erased}.`, " "))
  if (first) {
    const [zh, en] = {
      changed: ["被修改", "was changed"],
      deleted: ["被删除", "was deleted"],
      inserted: ["为事后插入", "was inserted afterwards"],
      seal: ["的封存内容被修改", "is not as it was sealed"],
    }[first.kind]
    const which =
      first.kind === "seal"
        ? [`第 ${first.number} 次封存`, `Seal ${first.number}`]
        : [`记录 ${first.id} `, `Entry ${first.id}`]
    const at = first.sealedAt.toISOString()
    lines.push(
      ...bilingual(
        `✗ ${which[0]}${zh}（封存于 ${at}），共 ${faults} 处不符。`,
        `✗ ${which[1]} ${en} (sealed at ${at}); ${faults} faults in all.`,
      ).split("\n"),
    )
  } else lines.push(`✓ ${bilingual("记录完整，未被改动。", "Nothing was changed, deleted or inserted.", " ")}`)
  if (anchor === null)
    lines.push(
      ...bilingual(
        "✗ 未找到该校验码：此前的记录被重写，或者恢复过更早的备份。",
        "✗ The check code is not in the chain: what came before it was rewritten, or an older backup was restored.",
      ).split("\n"),
    )
  if (anchor)
    lines.push(
      `✓ ${bilingual(`校验码相符：${anchor.sealedAt.toISOString()} 以前的记录与留存时一致。`, `The check code matches${englishDetail(` up to ${anchor.sealedAt.toISOString()}`)}.`, " ")}`,
    )
  return lines
}

/** `huiwu audit verify`: 0 when the log is whole and the check code, if one is given, is in it; otherwise 1. */
export async function run(argv: string[]): Promise<number> {
  const { data, rest } = options(argv)
  const [what, ...typed] = rest
  const { typedAnchor } = await import("@/lib/core/audit/rules/chain")
  const anchor = typed.length > 0 ? typedAnchor(typed.join("")) : undefined
  if (what !== "verify" || anchor === null) throw usage()
  const database = await visitDatabase(data)
  try {
    const { verifyAudit } = await import("@/lib/core/audit/queries/verify")
    const found = await onDatabase(database.url, () => verifyAudit(anchor))
    console.log(report(found).join("\n"))
    return found.first || found.anchor === null ? 1 : 0
  } finally {
    await database.stop()
  }
}
