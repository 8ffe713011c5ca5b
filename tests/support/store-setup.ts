// Loaded once in a process, while this file runs for every test file.
import "./pg-warning"
import { forgetRequest } from "./framework/headers"

// Until a test file asks for its database (database.ts), nothing may reach one by accident.
delete process.env.DATABASE_URL

// Files run in one process: each begins with the same secret, whatever the last one did with it.
process.env.NEXTAUTH_SECRET = "a-secret-for-tests-that-is-long-enough"

forgetRequest()
// What the product remembers of the last file's database is forgotten (lib/kernel/recent.ts).
Object.assign(globalThis, { huiwuDatabaseSwaps: performance.now() })
