// Migrates the database DATABASE_URL names, and loads the whole office of the demo into it.
import { loadLivingDemo } from "@/lib/cli/demo/living"
import { closeDb } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"

await migrate(process.env.DATABASE_URL ?? "")
await loadLivingDemo()
await closeDb()
console.log("loaded")
