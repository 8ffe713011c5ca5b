// Backs the database DATABASE_URL up into FILE.
import { writeBackup } from "@/lib/platform/backup/write"

const { DATABASE_URL = "", FILE = "" } = process.env
console.log("ready")
await writeBackup(DATABASE_URL, FILE, { version: "test", madeAt: new Date(), key: "a long passphrase" })
