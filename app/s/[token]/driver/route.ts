import { crashPage, gonePage } from "@/app/_link/document"
import { OFFLINE_ROUTE_LIMITS, offlineGone, offlinePage, offlineSync } from "@/app/offline-route"
import { driverOfLink, driverView } from "@/lib/cars/car-accounts/queries/links"
import { driverDeed } from "@/lib/cars/car-accounts/schema/driver"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import type { Locale } from "@/lib/kernel/locale"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { contactFor } from "@/lib/workflows/links/queries/contact"

type Context = { params: Promise<{ token: string }> }

const driverOf = async ({ params }: Context) =>
  driverOfLink(await standingLinkByToken((await params).token, "driving", "write"))
const title = (locale: Locale): string => wordsFor(locale, "carAccounts")("phone.title")

/** The driver's page. It works without a network. */
export const GET = route({}, (request: Request, context: Context) =>
  driverOf(context)
    .then((driver) => (driver ? offlinePage(request, { page: "driver", title, words: ["carAccounts"] }) : gonePage()))
    .catch(crashPage),
)

/** Takes the readings and reports of a driver's phone, and answers with their trips. */
export const POST = route(OFFLINE_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const driver = await driverOf(context)
  if (!driver) return offlineGone()
  return offlineSync(request, {
    deed: driverDeed,
    take: (entry) => takeDriverEntry(driver, entry, clock.now()),
    view: async (now) => ({ ...(await driverView(driver, now)), contact: await contactFor(null, driver.personId) }),
  })
})
