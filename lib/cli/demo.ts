import path from "node:path"
import { productRoot } from "@/lib/platform/root"
import { runApart } from "./apart"
import { build, generate, isStale } from "./build"
import type { DemoAccess } from "./demo-data"
import { launch } from "./launch"
import { isInPackages, options } from "./options"
import { sessionSecret } from "./secret"
import { publicAddress } from "./serve"

function welcome(access: DemoAccess, address: string): string {
  const accounts = access.accounts.map(({ loginName, password, role }) => `  ${loginName} / ${password}   ${role}`)
  const link = access.delegateLink
    ? ["", "一位代表的专属链接 One delegate's own page:", `  ${address}${access.delegateLink}`]
    : []
  return ["", "登录 Sign in:", ...accounts, ...link, ""].join("\n")
}

export async function run(argv: string[]): Promise<number> {
  const asked = options(argv, path.join(isInPackages(productRoot()) ? "." : productRoot(), "data/demo"))
  // The sample has its own data directory and never uses a real database.
  delete process.env.DATABASE_URL
  generate()
  const address = publicAddress(asked)
  return launch({
    ...asked,
    mode: "start",
    // Today then says what to try.
    extra: { HUIWU_DEMO: "1" },
    prepare: async (databaseUrl, stopped) => {
      stopped.throwIfAborted()
      process.env.NEXTAUTH_SECRET = sessionSecret(asked.data)
      process.env.HUIWU_URL = address
      // Neither keeps two processors busy, so they run side by side. When one fails, the other is ended.
      const over = new AbortController()
      const end = (): void => over.abort()
      stopped.addEventListener("abort", end)
      const [access] = await Promise.all([
        runApart<DemoAccess>("lib/cli/demo/load", "loadOffice", [databaseUrl, asked.data], over.signal),
        isStale() && build(over.signal),
      ]).finally(end)
      return welcome(access, address)
    },
  })
}
