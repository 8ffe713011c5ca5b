// Migrates the database DATABASE_URL names, loads the sample session into it and says how to sign in.

import { closeDb } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"
import { loadDemo } from "@/tests/support/fixed-sample"

await migrate(process.env.DATABASE_URL ?? "")
const demo = await loadDemo()
await closeDb()
console.log(`sample ${JSON.stringify(demo)}`)
