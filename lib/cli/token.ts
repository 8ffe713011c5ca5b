import { parseArgs } from "node:util"
import { normaliseLoginName } from "@/lib/core/accounts/schema"
import {
  type CreateToken,
  createTokenInput,
  MOST_TOKEN_DAYS,
  MOST_TOKENS,
  TOKEN_AREAS,
} from "@/lib/integration/tokens/schema"
import { clock } from "@/lib/platform/clock"
import { bilingual, englishDetail } from "@/lib/platform/operator-language"
import { OPERATOR } from "./account"
import { onDatabase, visitDatabase } from "./database"
import { options, UsageError } from "./options"

const USAGE =
  "huiwu token create NAME --user LOGIN [--write] [--private] [--areas LIST] [--days N] [--json] [--data DIR]"

const FAULTS: Readonly<Record<string, readonly [zh: string, en: string]>> = {
  name: ["令牌名称应为 1 至 60 个字。", "The name of a token has 1 to 60 characters."],
  areas: [`--areas 应从以下各项中选择：${TOKEN_AREAS.join(",")}`, `--areas takes some of ${TOKEN_AREAS.join(",")}`],
  days: [`--days 应为 1 至 ${MOST_TOKEN_DAYS} 的整数。`, `--days takes a whole number from 1 to ${MOST_TOKEN_DAYS}.`],
}

function read(args: string[]) {
  try {
    return parseArgs({
      args,
      allowPositionals: true,
      options: {
        lang: { type: "string" },
        user: { type: "string" },
        write: { type: "boolean" },
        private: { type: "boolean" },
        areas: { type: "string" },
        days: { type: "string" },
        json: { type: "boolean", default: false },
        data: { type: "string" },
      },
    })
  } catch (error) {
    throw new UsageError(
      `参数有误：${error instanceof Error ? error.message : ""}`,
      `${englishDetail(`${(error as Error).message}\n`)}Usage: ${USAGE}`,
    )
  }
}

/** Makes a token for an account and prints it. Returns 1 when there is no such account, or it has too many tokens. */
export async function run(argv: string[]): Promise<number> {
  if (argv.includes("--help")) {
    console.log(bilingual("用法", `Usage: ${USAGE}`, " "))
    return 0
  }
  const { values, positionals } = read(argv)
  const [verb, name, ...more] = positionals
  if (verb !== "create" || name === undefined || more.length > 0 || !values.user)
    throw new UsageError(`用法：${USAGE}`, `Usage: ${USAGE}`)
  const input = createTokenInput.safeParse({
    name,
    writes: values.write,
    privateFields: values.private,
    areas: values.areas?.split(",").map((area) => area.trim()),
    days: values.days === undefined ? undefined : Number(values.days),
  })
  if (!input.success) {
    const [zh, en] = FAULTS[String(input.error.issues[0]?.path[0])] ?? [USAGE, USAGE]
    throw new UsageError(zh, en)
  }
  const loginName = normaliseLoginName(values.user)
  const database = await visitDatabase(options(values.data === undefined ? [] : ["--data", values.data]).data)
  try {
    return await onDatabase(database.url, () => create(loginName, input.data, values.json))
  } finally {
    await database.stop()
  }
}

async function create(loginName: string, input: CreateToken, json: boolean): Promise<number> {
  const { db } = await import("@/lib/platform/db")
  const { createToken } = await import("@/lib/integration/tokens/store/tokens")
  const user = await db().user.findUnique({ where: { loginName }, select: { id: true } })
  const made = user && (await createToken(OPERATOR, user.id, input, clock.now()))
  if (made?.ok) {
    if (!json)
      console.error(bilingual("令牌仅显示一次，请妥善保存。", "The token is shown only this once; keep it safe.", " "))
    console.log(json ? JSON.stringify(made.value) : made.value.token)
    return 0
  }
  console.error(
    made?.refusal.code === "too_many_tokens"
      ? bilingual(
          `一个账号最多有 ${MOST_TOKENS} 个令牌，请先作废不用的令牌。`,
          `An account has at most ${MOST_TOKENS} tokens. Revoke one first.`,
        )
      : bilingual(`账号“${loginName}”不存在或已停用。`, `There is no account “${loginName}”, or it is disabled.`),
  )
  return 1
}
