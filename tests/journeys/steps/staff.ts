import type { Page } from "playwright-core"
import { OPERATOR } from "@/lib/cli/account"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { closeDb } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { openPage, PHONE } from "@/tests/support/browser"
import { product } from "@/tests/support/product"
import { rows } from "./database"

/** The participation of one of the sample's staff. */
export const staffId = async (name = ""): Promise<string> =>
  (
    await rows<{ id: string }>(
      `select p.id from "Participation" p join "Person" q on q.id = p."personId" where name = $1 and category = 'STAFF' order by p.id`,
      [name],
    )
  )[0]?.id ?? ""

/** A phone that stands on somebody's personal page. */
export async function phoneOf(eventId: string, participationId: string): Promise<{ phone: Page; path: string }> {
  process.env.DATABASE_URL = product().databaseUrl
  const [{ path = "" } = {}] = accepted(await linkTokensFor(OPERATOR, eventId, [participationId]).finally(closeDb))
  const phone = await openPage({ viewport: PHONE })
  await phone.goto(path)
  return { phone, path }
}
