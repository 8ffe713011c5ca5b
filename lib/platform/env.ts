import { z } from "zod"
import { LauncherError } from "./postgres/launcher-error"

const address = z.url({ protocol: /^https?$/ }).transform((url) => url.replace(/\/+$/, ""))

const shape = z.object({
  /** The database; set by the launcher when it runs the embedded one. */
  DATABASE_URL: z.string().regex(/^postgres(ql)?:\/\/\S+$/),
  /** Signs sessions. When not set, it is generated once and kept in the data directory. */
  NEXTAUTH_SECRET: z.string().min(32),
  /** The address that the office opens, e.g. http://10.0.0.8:3000. */
  HUIWU_URL: address,
  /** smtp://user:password@host:25 or smtps://…. Without it no e-mail is sent; everything else works. */
  SMTP_URL: z
    .string()
    .regex(/^smtps?:\/\/\S+$/)
    .optional(),
  MAIL_FROM: z.string().min(3).max(200).default("会务 <huiwu@localhost>"),
  /** The office's identity provider (lib/platform/identity-provider.ts). */
  HUIWU_OIDC_ISSUER: address.optional(),
  HUIWU_OIDC_ALGORITHM: z
    .string()
    .regex(/^(?:[REPH]S(?:256|384|512)|EdDSA)$/)
    .optional(),
  /** 1: values and headings as the first release wrote them (lib/platform/first-output.ts). */
  HUIWU_OUTPUT_VERSION: z.enum(["1", "2"]).optional(),
  /** How many proxies in front write down who asked (lib/platform/client-address.ts). */
  HUIWU_TRUST_PROXY: z
    .string()
    .regex(/^[0-9]$/)
    .optional(),
})

export type Env = z.infer<typeof shape>

const words: Record<string, readonly [zh: string, en: string]> = {
  DATABASE_URL: ["应为以 postgresql:// 开头的地址", "must be an address starting with postgresql://"],
  NEXTAUTH_SECRET: ["至少 32 个字符", "must be at least 32 characters"],
  HUIWU_URL: ["应为以 http:// 或 https:// 开头的网址", "must be a web address starting with http:// or https://"],
  SMTP_URL: ["应为以 smtp:// 或 smtps:// 开头的地址", "must be an address starting with smtp:// or smtps://"],
  HUIWU_OIDC_ISSUER: [
    "应为以 http:// 或 https:// 开头的网址",
    "must be a web address starting with http:// or https://",
  ],
  HUIWU_OIDC_ALGORITHM: [
    "应为签名算法，如 RS256、ES256、HS256",
    "must be a signing algorithm such as RS256, ES256 or HS256",
  ],
  HUIWU_OUTPUT_VERSION: ["应为 1 或 2", "must be 1 or 2"],
  HUIWU_TRUST_PROXY: ["应为反向代理的层数，如 1", "must be the number of proxies in front, such as 1"],
  MAIL_FROM: ["应为发件人，如 会务 <huiwu@example.cn>", "must be a sender such as Huiwu <huiwu@example.cn>"],
}

/** Reads and checks the environment. Throws a LauncherError that names every wrong setting, but never its value. */
export function readEnv(source: Readonly<Record<string, string | undefined>>): Env {
  const given = Object.fromEntries(Object.entries(source).filter(([, value]) => value !== undefined && value !== ""))
  const port = given.PORT ?? "3000"
  const parsed = shape.safeParse({
    ...given,
    HUIWU_URL: given.HUIWU_URL ?? given.NEXTAUTH_URL ?? `http://localhost:${port}`,
  })
  if (parsed.success) return parsed.data
  const wrong = [...new Set(parsed.error.issues.map((issue) => String(issue.path[0])))]
  const say = (index: 0 | 1): string => wrong.map((name) => `${name}: ${words[name]?.[index] ?? "?"}`).join("; ")
  throw new LauncherError(`环境变量有误：${say(0)}`, `Settings are wrong: ${say(1)}`)
}

let known: Env | undefined

/** The checked environment of this process, read on first use and not on import. */
export function env(): Env {
  known ??= readEnv(process.env)
  return known
}
