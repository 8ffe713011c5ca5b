import { inject } from "vitest"
import { DEMO_SETTINGS } from "@/lib/platform/demo-mailbox"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { useBrowser } from "@/tests/support/browser"
import { makeDatabase } from "@/tests/support/clone"
import { runScript, said } from "@/tests/support/crash"

export const IN_LONDON = { locale: "en-GB", timezoneId: "Europe/London" }

/** `useBrowser` with the English demo. The result gets the path of an attendee's page when the demo is loaded. */
export function useEnglishDemo({ withWeek = false } = {}) {
  const loaded = { link: "" }
  useBrowser({
    settings: () => DEMO_SETTINGS,
    database: async () => {
      const demo = await makeDatabase(null)
      const settings = {
        ...inject("sampleSettings"),
        ...DEMO_SETTINGS,
        DATABASE_URL: demo.url,
        HUIWU_URL: "http://localhost",
      }
      const run = runScript("tests/support/scripts/load-english-demo.ts", withWeek ? ["--week"] : [], settings)
      ;[, loaded.link = ""] = await said(run, /"delegateLink":"([^"]+)"/)
      await run.ended
      await grantToProgram(demo.url, demo.programUrl)
      return demo
    },
  })

  return loaded
}
