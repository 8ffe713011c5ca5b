import { membersPage } from "@/lib/core/directory/queries/body-pages"
import { peoplePage } from "@/lib/core/directory/queries/people"
import { personPage } from "@/lib/core/directory/queries/person"
import { unitsPage } from "@/lib/core/directory/queries/units"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { makeUser } from "../support/users"
import { type BenchLine, ms } from "./line"
import { prepared } from "./prepared"
import { middleOf } from "./timed"

const NOW = new Date("2027-01-05T02:00:00Z")

/** 20,000 people in 500 units, a congress of 3,000, and 2,000 meetings of 30, all of them the organiser's. */
async function fillOffice({ id }: UserActor): Promise<void> {
  await db().$executeRaw`
    INSERT INTO "Person" (id, name, unit, phone)
    SELECT 'p' || n, substr('王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗', n % 20 + 1, 1) || chr(20000 + n % 997) || chr(22000 + n % 811),
      '单位' || n % 500, (13800000000 + n)::text FROM generate_series(0, 19999) n`
  await db().body.create({
    data: { id: "congress", name: "代表大会", kind: "congress", keepers: { create: { userId: id } } },
  })
  await db()
    .$executeRaw`INSERT INTO "BodyMember" (id, "bodyId", "personId") SELECT 'm' || n, 'congress', 'p' || n FROM generate_series(0, 2999) n`
  await db().$executeRaw`
    INSERT INTO "Event" (id, title, "shortTitle", "startsOn", "endsOn", kind)
    SELECT 'e' || n, '会议', '会议', day, day, 'meeting' FROM generate_series(0, 1999) n, to_char(date '2016-01-01' + 2 * n, 'YYYY-MM-DD') day`
  await db().$executeRaw`INSERT INTO "EventMember" (id, "eventId", "userId") SELECT id, id, ${id} FROM "Event"`
  await db().$executeRaw`
    INSERT INTO "Participation" (id, "eventId", "personId", category)
    SELECT n || '-' || seat, 'e' || n, 'p' || CASE WHEN seat < 20 THEN seat ELSE greatest(20 + seat, n * 10 + seat - 20) END, 'DEPUTY'
    FROM generate_series(0, 1999) n, generate_series(0, 29) seat ON CONFLICT DO NOTHING`
  await db().$executeRaw`ANALYZE`
}

/** The queries behind the directory's pages, for an organiser, whose view has to be filtered, and for an administrator. */
export async function bench(): Promise<BenchLine[]> {
  const { made } = await prepared(async (administrator) => {
    const organiser = await makeUser("organiser", "ORGANISER")
    await fillOffice(organiser)
    const people = (actor: UserActor, view: object) => () => peoplePage(actor, directoryView.parse(view), NOW)
    const asks: Record<string, () => unknown> = {
      "first page, administrator": people(administrator, {}),
      "first page": people(organiser, {}),
      "last page": people(organiser, { page: 400 }),
      "search by name": people(organiser, { q: "王" }),
      "search by initials": people(organiser, { q: "wx" }),
      units: () => unitsPage(organiser, directoryView.parse({})),
      "a body of 3,000": () => membersPage(organiser, "congress", directoryView.parse({}), NOW),
      "a person of 2,000 meetings": () => personPage(organiser, "p1", 1),
    }
    const lines: BenchLine[] = []
    for (const [name, ask] of Object.entries(asks))
      lines.push(ms(`Directory of 20,000, queries: ${name}`, await middleOf(5, ask), 250))
    return lines
  })
  return made
}
