import { updatePersons } from "@/lib/core/people/store/update-persons"
import { db, transaction } from "@/lib/platform/db"
import { reminderInput } from "@/lib/workflows/mailings/schema"
import { saveInvitation } from "@/lib/workflows/mailings/store/invitation"
import { saveReminder } from "@/lib/workflows/mailings/store/reminders"
import { mailNewAddresses } from "@/lib/workflows/publishing/store/new-addresses"
import { brand, drawLogo } from "../branding"
import { deliverMails } from "../mailbox"
import { must } from "../must"
import type { DemoOffice } from "../office"

const RED = "#a8231c"
const HILLS_AND_STREAM = `<path d="M44 146l50-78 28 42 20-26 54 62z"/>
  <path d="M52 168q17-12 34 0t34 0 34 0 34 0M76 192q11-9 22 0t22 0 22 0 22 0" fill="none" stroke="#fff" stroke-width="9" stroke-linecap="round"/>`

/** The office's colour and logo, and the session's mails. One delegation has email addresses, so the others are still told by hand. */
export async function sessionMails({ users, organiser, now, session: { eventId } }: DemoOffice): Promise<void> {
  const admin = must("administrator", users.get("ADMINISTRATOR"))
  await brand(admin, null, { colour: RED, contactEmail: "events@example.org" })
  await drawLogo(admin, RED, HILLS_AND_STREAM)
  await brand(organiser, eventId, {
    welcome: "欢迎各位代表出席会议。会议期间请佩戴代表证，提前 15 分钟入场。",
    address: "云溪县城人民路1号",
    contactName: "大会秘书处",
    contactPhone: "0555-0000188",
  })
  const opening = "现将会议日程和您的座位、食宿安排通知如下，请按时出席，并回复是否参加。"
  must("invitation", await saveInvitation(organiser, { eventId, subject: "", opening }))
  const words = "请携带身份证报到，领取代表证和会议材料。"
  const reminder = { eventId, audience: "EXPECTED", isPerPerson: true, daysBefore: 1, minute: 10 * 60, words }
  must("reminder", await saveReminder(organiser, reminderInput.parse(reminder), now))

  const delegation = await db().participation.findMany({
    where: { eventId, group: { shortName: "南坪" } },
    orderBy: { listNumber: "asc" },
  })
  const addresses = delegation.map(({ personId }, at) => ({
    personId,
    after: { email: `nanping${at + 1}@example.org` },
  }))
  await transaction((tx) => updatePersons(tx, eventId, addresses))
  await mailNewAddresses(now)
  await deliverMails()
}
