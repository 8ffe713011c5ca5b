// Migrates the database DATABASE_URL names, loads the English demo into it and says how to sign in.
import { loadAssembly } from "@/lib/cli/demo/assembly/load"
import { loadOfficeWeek } from "@/lib/cli/demo/assembly/week"
import { closeDb } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"

await migrate(process.env.DATABASE_URL ?? "")
const demo = await loadAssembly()
if (process.argv.includes("--week")) await loadOfficeWeek()
await closeDb()
console.log(`sample ${JSON.stringify(demo)}`)
