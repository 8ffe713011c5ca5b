import { expect, test } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { hasCurrentBadge } from "@/lib/day/attendance/checks"
import { deskFor } from "@/lib/day/attendance/queries/desk"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { BADGE_STOCKS } from "@/lib/session/documents/schema/badges"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { conference, FRIDAY, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { NEW_YORK, pretendProfile } from "@/tests/support/office-profile"
import { collisions, type TextPage, textOf } from "@/tests/support/pdf-text"

freshDatabase({ forEachTest: true })

const PEOPLE = `Name,Organisation,Group
Amy Young,Acme,North
Zoe Adams,Acme,South
Maximiliana Wolfeschlegelsteinhausen-Bergerdorff,International Federation of Societies for the Study of Very Long Names and Titles,South
Ben Miller,Acme,North
Carl Baker,Acme,North
Dan Cole,Acme,South
Eve Dunn,Acme,South`

const wordsOn = (pages: readonly TextPage[]): string =>
  pages.flatMap(({ boxes }) => boxes.map(({ text }) => text)).join(" ")
const surnamesOn = (pages: readonly TextPage[]) => wordsOn(pages).match(/Young|Adams|Miller|Baker|Cole|Dunn/g)
const inches = ({ width, height }: TextPage): string => `${(width / 72).toFixed(1)}×${(height / 72).toFixed(1)}`

test("badges come by surname or by group, with role and days, on every stock", async () => {
  const { actor, eventId, addPeople, addProgramme, setCell } = await conference()
  accepted(await addPeople(PEOPLE))
  await addProgramme()
  accepted(await setCell("Zoe Adams", "days", FRIDAY))
  const print = async (choices = {}) => {
    const input = attendancePaperInput.parse({ eventId, paper: "badges", ...choices })
    return textOf(accepted(await printAttendance(actor, input, { now: NOW, locale: "en" })).bytes)
  }
  const usual = await print()
  expect(usual.map(inches)).toEqual(["8.3×11.7", "8.3×11.7"])
  expect(surnamesOn(usual)).toEqual(["Adams", "Baker", "Cole", "Dunn", "Miller", "Young"])
  expect(wordsOn(usual)).toMatch(/Adams .*? Attendee Fri 15 Jan only .*? Baker .*? Attendee 14 Jan – 15 Jan 2027/)
  expect(surnamesOn(await print({ order: "group" }))).toEqual(["Young", "Miller", "Baker", "Adams", "Cole", "Dunn"])

  pretendProfile(NEW_YORK)
  const sheets: Record<string, string> = {}
  for (const stock of BADGE_STOCKS) {
    const pages = await print({ stock })
    expect(pages.flatMap(collisions), stock).toEqual([])
    sheets[stock] = `${pages.length} of ${[...new Set(pages.map(inches))]}`
  }
  expect(sheets).toEqual({
    "86x56": "1 of 8.5×11.0",
    "4x3": "2 of 8.5×11.0",
    "4x3-single": "7 of 4.0×3.0",
    a6: "4 of 8.5×11.0",
    "a6-single": "7 of 4.1×5.8",
  })
})

test("a badge is outdated while it shows other days than the person's", async () => {
  const { actor, eventId, event, addPeople, addProgramme, setCell, idOf } = await conference()
  accepted(await addPeople(PEOPLE))
  await addProgramme()
  const input = attendancePaperInput.parse({ eventId, paper: "badges" })
  accepted(await printAttendance(actor, input, { now: NOW, locale: "en" }))
  const outdated = async () => {
    const { participants, list, day } = await snapshotOf(await event())
    return participants.filter((person) => !hasCurrentBadge(person, list, day)).map(({ id }) => id)
  }
  expect(await outdated()).toEqual([])
  accepted(await setCell("Zoe Adams", "days", FRIDAY))
  expect(await outdated()).toEqual([await idOf("Zoe Adams")])
  accepted(await setCell("Zoe Adams", "days", [THURSDAY, FRIDAY]))
  expect(await outdated()).toEqual([])
})

test("a speaker's badge names the days on which the desk expects them", async () => {
  const { actor, eventId, publish } = await conference()
  const programme = `Date,Start,End,Session,Room,Speaker\n${FRIDAY},11:00,12:00,Bees,Hall,Nadia Khan`
  accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(programme), "programme.csv"))
  await publish()
  const atDesk = async (day) => (await deskFor(actor, eventId, day, NOW, "en")).lines[0].unexpected
  expect([await atDesk(THURSDAY), await atDesk(FRIDAY)]).toEqual(["OTHER_DAYS", null])
  const input = attendancePaperInput.parse({ eventId, paper: "badges" })
  const { bytes } = accepted(await printAttendance(actor, input, { now: NOW, locale: "en" }))
  expect(wordsOn(await textOf(bytes))).toContain("Fri 15 Jan only")
})
