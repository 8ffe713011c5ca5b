import { randomBytes } from "node:crypto"
import sharp from "sharp"
import { expect, it } from "vitest"
import { loadPublicMasthead } from "@/app/_link/masthead"
import { GET } from "@/app/api/logos/[id]/route"
import { loadBranding, loadLogo } from "@/lib/core/branding/queries"
import { brandingInput, LOGO_LIMITS } from "@/lib/core/branding/schema"
import { saveBranding, saveLogo } from "@/lib/core/branding/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { db } from "@/lib/platform/db"
import { conference } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { logoFile } from "./logo"

freshDatabase({ forEachTest: true })

it("an event inherits each value until it has its own, and again once that is emptied", async () => {
  const { actor, eventId, event } = await conference()
  const office = { colour: "#112233", welcome: "Welcome", address: "1 Office St", contactEmail: "desk@example.org" }
  accepted(await saveBranding(actor, brandingInput.parse({ ...office, contactPhone: "020 7946 0000" })))
  accepted(await saveLogo(actor, { eventId: null, file: await logoFile(300, 100) }))
  const inherited = await loadBranding(await event())
  expect(inherited).toMatchObject({ ...office, contactPhone: "020 7946 0000", logo: { width: 300, height: 100 } })

  accepted(await saveBranding(actor, brandingInput.parse({ eventId, colour: "#FFEE00", contactName: "Helen" })))
  accepted(await saveLogo(actor, { eventId, file: await logoFile(2000, 2000) }))
  const own = { colour: "#ffee00", contactName: "Helen", welcome: "Welcome", logo: { width: 240, height: 240 } }
  expect(await loadBranding(await event())).toMatchObject(own)
  expect(await loadBranding(null)).toEqual(inherited)

  accepted(await saveBranding(actor, brandingInput.parse({ eventId })))
  accepted(await saveLogo(actor, { eventId }))
  expect(await loadBranding(await event())).toEqual(inherited)
  expect(await db().auditEntry.count({ where: { action: "branding.update" } })).toBe(6)
})

it("strangers see the office's phone only once it is saved with the branding", async () => {
  const { actor, eventId, event } = await conference()
  const contactPhone = "020 7946 0000"
  accepted(await updateOfficeSettings(actor, { ...(await officeSettingsOf()), contactPhone }))
  expect((await loadBranding(await event())).contactPhone).toBe(contactPhone)
  expect((await loadPublicMasthead(eventId)).branding.contactPhone).toBe("")
  accepted(await saveBranding(actor, brandingInput.parse({ contactPhone })))
  expect((await loadPublicMasthead(eventId)).branding.contactPhone).toBe(contactPhone)
})

it("a logo is encoded anew within its limit, and served by its hash alone", async () => {
  const { actor, eventId, event } = await conference()
  const noise = sharp(randomBytes(900 * 400 * 3), { raw: { width: 900, height: 400, channels: 3 } })
  const photo = await noise
    .withExif({ IFD0: { Artist: "Private Name" } })
    .jpeg()
    .toBuffer()
  accepted(await saveLogo(actor, { eventId, file: new File([photo], "logo.jpg") }))
  const { id } = (await loadBranding(await event())).logo
  const get = (asked) =>
    GET(new Request(`http://localhost/api/logos/${asked}`), { params: Promise.resolve({ id: asked }) })
  const served = Buffer.from(await (await get(id)).arrayBuffer())
  expect(served.length).toBeLessThanOrEqual(LOGO_LIMITS.storedKb * 1024)
  expect((await sharp(served).metadata()).format).toBe("png")
  expect([photo.includes("Private Name"), served.includes("Private Name")]).toEqual([true, false])
  expect([(await get("0".repeat(64))).status, (await get(eventId)).status]).toEqual([404, 404])
})

it("a white logo stays visible", async () => {
  const { actor } = await conference()
  const white = Buffer.from(
    '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"><circle cx="40" cy="20" r="15" fill="#fff"/></svg>',
  )
  accepted(await saveLogo(actor, { eventId: null, file: new File([await sharp(white).png().toBuffer()], "logo.png") }))
  const [red] = (await sharp(await loadLogo((await loadBranding(null)).logo.id)).stats()).channels
  expect(red.max - red.min).toBeGreaterThan(150)
})

it("refuses what is no picture, and those who do not run the event", async () => {
  const { actor, eventId, event } = await conference()
  const png = await logoFile(300, 100)
  const codeOf = async (user, file, id = eventId) => (await saveLogo(user, { eventId: id, file })).refusal.code
  const outsider = await makeUser("outsider", "ORGANISER")
  expect([
    await codeOf(actor, new File(["<svg onload='alert(1)'/>"], "logo.png")),
    await codeOf(actor, new File([png.slice(0, 60)], "logo.png")),
    await codeOf(actor, new File([png, new Uint8Array(LOGO_LIMITS.uploadMb * 2 ** 20)], "logo.png")),
    await codeOf(outsider, png),
    await codeOf(outsider, png, null),
  ]).toEqual(["upload_wrong_kind", "logo_unreadable", "upload_too_big", "no_such_event", "not_allowed"])
  expect((await loadBranding(await event())).logo).toBeNull()
})
