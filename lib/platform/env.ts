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
  /** With these, the user in SMTP_URL signs in by OAuth2 (docs/reference/mail-providers.md). */
  SMTP_OAUTH_TOKEN_URL: z
    .url({ protocol: /^https?$/ })
    .max(500)
    .optional(),
  SMTP_OAUTH_CLIENT_ID: z.string().max(500).optional(),
  SMTP_OAUTH_CLIENT_SECRET: z.string().max(500).optional(),
  SMTP_OAUTH_SECRET_EXPIRES: z.iso.date().optional(),
  SMTP_OAUTH_REFRESH_TOKEN: z.string().max(4000).optional(),
  SMTP_OAUTH_SCOPE: z.string().max(500).optional(),
  MAIL_FROM: z.string().min(3).max(200).default("会务 <huiwu@localhost>"),
  /** The office's identity provider (lib/platform/identity-provider.ts). */
  HUIWU_OIDC_ISSUER: address.optional(),
  HUIWU_OIDC_ALGORITHM: z
    .string()
    .regex(/^(?:[REPH]S(?:256|384|512)|EdDSA)$/)
    .optional(),
  /** How many proxies in front write down who asked (lib/platform/client-address.ts). */
  HUIWU_TRUST_PROXY: z
    .string()
    .regex(/^[0-9]$/)
    .optional(),
})

/** A token address alone would be ignored, or fail with every mail. */
const complete = shape.superRefine((given, context) => {
  if (!given.SMTP_OAUTH_TOKEN_URL) return
  const hasUser = /^smtps?:\/\/[^/]+@/.test(given.SMTP_URL ?? "")
  if (!(hasUser && given.SMTP_OAUTH_CLIENT_ID && given.SMTP_OAUTH_CLIENT_SECRET))
    context.addIssue({ code: "custom", path: ["SMTP_OAUTH_TOKEN_URL"] })
})

export type Env = z.infer<typeof shape>

const atMost = (length: number): readonly [string, string] => [
  `至多 ${length} 个字符`,
  `must be at most ${length} characters`,
]

const words: Record<string, readonly [zh: string, en: string]> = {
  DATABASE_URL: ["应为以 postgresql:// 开头的地址", "must be an address starting with postgresql://"],
  NEXTAUTH_SECRET: ["至少 32 个字符", "must be at least 32 characters"],
  HUIWU_URL: ["应为以 http:// 或 https:// 开头的网址", "must be a web address starting with http:// or https://"],
  SMTP_URL: ["应为以 smtp:// 或 smtps:// 开头的地址", "must be an address starting with smtp:// or smtps://"],
  SMTP_OAUTH_TOKEN_URL: [
    "应为网址，并须同时设置 SMTP_OAUTH_CLIENT_ID、SMTP_OAUTH_CLIENT_SECRET 和 SMTP_URL 中的用户",
    "must be a web address, and needs SMTP_OAUTH_CLIENT_ID, SMTP_OAUTH_CLIENT_SECRET and a user in SMTP_URL",
  ],
  SMTP_OAUTH_CLIENT_ID: atMost(500),
  SMTP_OAUTH_CLIENT_SECRET: atMost(500),
  SMTP_OAUTH_SECRET_EXPIRES: ["应为日期，如 2028-06-30", "must be a date such as 2028-06-30"],
  SMTP_OAUTH_REFRESH_TOKEN: atMost(4000),
  SMTP_OAUTH_SCOPE: atMost(500),
  HUIWU_OIDC_ISSUER: [
    "应为以 http:// 或 https:// 开头的网址",
    "must be a web address starting with http:// or https://",
  ],
  HUIWU_OIDC_ALGORITHM: [
    "应为签名算法，如 RS256、ES256、HS256",
    "must be a signing algorithm such as RS256, ES256 or HS256",
  ],
  HUIWU_TRUST_PROXY: ["应为反向代理的层数，如 1", "must be the number of proxies in front, such as 1"],
  MAIL_FROM: ["应为发件人，如 会务 <huiwu@example.cn>", "must be a sender such as Huiwu <huiwu@example.cn>"],
}

/** Reads and checks the environment. Throws a LauncherError that names every wrong setting, but never its value. */
export function readEnv(source: Readonly<Record<string, string | undefined>>): Env {
  const given = Object.fromEntries(Object.entries(source).filter(([, value]) => value !== undefined && value !== ""))
  const port = given.PORT ?? "3000"
  const parsed = complete.safeParse({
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
