import type { TestProject } from "vitest/node"
import { migrate } from "@/lib/platform/migrate"
import { startTestServer } from "./test-server"

/** Databases are reused, and statistics gathered at a random moment would change query plans from run to run. */
const SETTINGS = { autovacuum: "off" }

/** One server per run; every worker gets a clone of its migrated, empty database. */
export default (project: TestProject): Promise<() => Promise<void>> =>
  startTestServer(project, async (url) => void (await migrate(url)), SETTINGS)
