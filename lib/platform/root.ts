import { existsSync } from "node:fs"
import path from "node:path"
import { fileURLToPath } from "node:url"

/**
 * The root folder of the product (with package.json and prisma/). The launcher passes it to its child processes,
 * because modules of a built server no longer know where their source was.
 */
export function productRoot(): string {
  const configured = process.env.HUIWU_ROOT
  if (configured) return configured
  const beside = path.resolve(path.dirname(fileURLToPath(import.meta.url)), "../..")
  return existsSync(path.join(beside, "prisma/schema")) ? beside : process.cwd()
}
