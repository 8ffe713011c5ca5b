// Sends the mails of DATABASE_URL to SMTP_URL, on a computer whose clock is SKEW milliseconds ahead.
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { clock } from "@/lib/platform/clock"
import { startFollowingClock } from "@/lib/platform/clock-pump"
import { closeDb } from "@/lib/platform/db"
import { smtpTransport } from "@/lib/platform/mail"

const { SMTP_URL = "", SKEW = "0" } = process.env
const real = Date.now
Date.now = () => real() + Number(SKEW)
await startFollowingClock()
const transport = smtpTransport(SMTP_URL)
console.log("ready")
const { sent } = await drainOutbox(() => clock.now(), transport)
console.log(`sent ${sent}`)
transport.close()
await closeDb()
process.exit()
