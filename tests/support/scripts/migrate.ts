// Upgrades the database DATABASE_URL.
import { migrate } from "@/lib/platform/migrate"

console.log("ready")
await migrate(process.env.DATABASE_URL ?? "")
