import { randomBytes } from "node:crypto"
import type { TestProject } from "vitest/node"
import { isBuilt } from "@/lib/cli/build"
import type { DemoAccess } from "@/lib/cli/demo-data"
import { TEST_NOW } from "./clock"
import { runScript, said } from "./crash"
import { startTestServer } from "./test-server"

declare module "vitest" {
  interface ProvidedContext {
    /** Accounts and one delegate's link of the sample session. */
    demo: DemoAccess
    /** Settings the sample was loaded with; every web server on a clone of it needs them too. */
    sampleSettings: { readonly HUIWU_CLOCK: string; readonly NEXTAUTH_SECRET: string }
  }
}

/** One database server per run, whose template holds the sample session; every file serves a clone of it (product.ts). */
export default function setup(project: TestProject): Promise<() => Promise<void>> {
  if (!isBuilt()) throw new Error("The journeys need the built product: npm run build")
  const settings = {
    HUIWU_CLOCK: TEST_NOW,
    NEXTAUTH_SECRET: randomBytes(32).toString("base64url"),
  }
  return startTestServer(project, async (url) => {
    const run = runScript("tests/support/scripts/load-sample.ts", [], {
      ...settings,
      DATABASE_URL: url,
      HUIWU_URL: "http://localhost",
    })
    const [, access] = await said(run, /sample (\{.*\})\n/)
    await run.ended
    project.provide("demo", JSON.parse(access ?? "") as DemoAccess)
    project.provide("sampleSettings", settings)
  })
}
