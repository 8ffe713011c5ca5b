// Migrates the database DATABASE_URL names, loads the English demo into it and says how to sign in.
import { loadAssembly } from "@/lib/cli/demo/assembly/load"
import { closeDb } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"

await migrate(process.env.DATABASE_URL ?? "")
const demo = await loadAssembly()
await closeDb()
console.log(`sample ${JSON.stringify(demo)}`)
