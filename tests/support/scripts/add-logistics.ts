// Gives the sample session in the database DATABASE_URL names the demo's beds, buses and papers.
import { must } from "@/lib/cli/demo/must"
import { buses } from "@/lib/cli/demo/parts/buses-and-meals"
import { lodging } from "@/lib/cli/demo/parts/lodging"
import { sessionPapers } from "@/lib/cli/demo/parts/session-papers"
import { demoUsers } from "@/lib/cli/demo-data"
import { clock } from "@/lib/platform/clock"
import { closeDb, db } from "@/lib/platform/db"

const users = await demoUsers()
const [organiser, checker, clerk] = (["ORGANISER", "CHECKER", "CLERK"] as const).map((role) =>
  must(role, users.get(role)),
)
const { id: eventId, startsOn: firstDay } = await db().event.findFirstOrThrow({ where: { kind: "event" } })
const now = clock.now()
const office = {
  now,
  today: now.toISOString().slice(0, 10),
  users,
  organiser,
  checker,
  clerk,
  session: { eventId, firstDay },
}
for (const part of [lodging, sessionPapers, buses]) await part(office)
await closeDb()
console.log("loaded")
