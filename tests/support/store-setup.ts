// Loaded once in a process, while this file runs for every test file.
import "./pg-warning"
import "./prepare-statements"
import { forgetDatabase } from "./forget-database"
import { forgetRequest } from "./framework/headers"

// Until a test file asks for its database (database.ts), nothing may reach one by accident.
delete process.env.DATABASE_URL

// Files run in one process: each begins with the same secret, whatever the last one did with it.
process.env.NEXTAUTH_SECRET = "a-secret-for-tests-that-is-long-enough"

// Texts and slips have links only where an address is configured.
process.env.HUIWU_URL = "http://localhost:3000"
forgetRequest()
forgetDatabase()
