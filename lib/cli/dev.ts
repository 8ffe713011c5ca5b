import { existsSync, writeFileSync } from "node:fs"
import path from "node:path"
import { productRoot } from "@/lib/platform/root"
import { generate, needsSources } from "./build"
import { run as runDemo } from "./demo"
import { launch } from "./launch"
import { options } from "./options"

/**
 * Each development server has its own build folder, because Next refuses to share one, and a tsconfig that Next may
 * change.
 */
function ownFolder(port: number): Readonly<Record<string, string>> {
  if (port === 3000) return {}
  const name = `tsconfig.dev-${port}.json`
  const tsconfig = path.join(productRoot(), name)
  if (!existsSync(tsconfig)) writeFileSync(tsconfig, `${JSON.stringify({ extends: "./tsconfig.json" })}\n`)
  return { HUIWU_DIST: `.next/dev-${port}`, HUIWU_TSCONFIG: name }
}

export async function run(argv: string[]): Promise<number> {
  const rest = argv.filter((word) => word !== "--demo")
  const asked = options(rest)
  needsSources()
  if (argv.includes("--demo")) return runDemo(rest, ownFolder(asked.port))
  generate()
  return launch({ ...asked, mode: "dev", extra: ownFolder(asked.port) })
}
