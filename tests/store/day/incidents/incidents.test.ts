import { randomUUID } from "node:crypto"
import { expect, test } from "vitest"
import { enterDutyLeave } from "@/lib/day/duty/store/plan"
import { incidentFactsOf, incidentsPageData } from "@/lib/day/incidents/queries"
import { incidentCourse } from "@/lib/day/incidents/rules"
import type { Contingency } from "@/lib/day/incidents/schema"
import { incidentEntryInput, reportIncidentInput, saveContingencyInput } from "@/lib/day/incidents/schema"
import { addIncidentEntry, reportIncident } from "@/lib/day/incidents/store/log"
import { addUsualPlans, saveContingency } from "@/lib/day/incidents/store/plans"
import { NOT_BEGUN } from "@/lib/day/run-sheet/rules/run"
import { draftRunSheet, editRunSheet } from "@/lib/day/run-sheet/store/edit"
import { db } from "@/lib/platform/db"
import { commandNews } from "@/lib/workflows/command-board/queries/board"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { pressSteps } from "@/lib/workflows/proceedings/store"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { cachedFixture } from "@/tests/support/cached-fixture"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { markedPhoto } from "@/tests/support/marked-files"
import { makeUser } from "@/tests/support/users"
import { EVE, sessionOnDuty, toldByMail } from "../run-sheet/session"

freshDatabase({ forEachTest: true })
filesAgree()

const when = { now: at("2027-01-13", "09:00"), locale: "zh-CN" } as const
const LATER = at("2027-01-13", "10:00")

const withPlans = cachedFixture(async () => {
  const session = await sessionOnDuty()
  const { eventId, organiser, staff } = session
  accepted(
    await addUsualPlans(
      organiser,
      { eventId, ownerId: staff[8] ?? "", backupId: staff[9] ?? "", phone: "5550100" },
      when,
    ),
  )
  const plan = (await incidentFactsOf(eventId)).plans[0] as Contingency
  return {
    ...session,
    plan,
    report: reportIncidentInput.parse({ eventId, planId: plan.id, place: "大礼堂", text: "陈壬被困电梯" }),
  }
})

test("two who report at once open one incident, whose steps go to the backup while the owner is ill", async () => {
  const { eventId, organiser, clerk, byLink, people, plan, report, first } = await withPlans()
  accepted(
    await enterDutyLeave(
      organiser,
      { eventId, participationId: plan.ownerId ?? "", from: "2027-01-13", to: "2027-01-13" },
      EVE,
    ),
  )
  expect(codeOf(await reportIncident(byLink(people.王伟), report, when))).toBe("not_allowed")
  const both = await Promise.all([clerk, byLink(people.周海燕)].map((actor) => reportIncident(actor, report, when)))
  expect(both.filter(({ ok }) => !ok).map(codeOf)).toEqual(["incident_open_already"])
  expect((await incidentsPageData(organiser, eventId, LATER))?.tasks).toMatchObject(
    plan.steps.map((title) => ({ title, ownerId: plan.backupId, priority: 1 })),
  )
  expect(await toldByMail()).toEqual(expect.arrayContaining([plan.backupId, first.holderId]))
  const door = await makeUser("door", "DOOR", { eventId })
  expect(
    JSON.stringify([await incidentsPageData(door, eventId, LATER), await commandNews(organiser, eventId, LATER)]),
  ).not.toContain("被困")
  expect(await commandNews(door, eventId, LATER)).toBeNull()
})

test("a log is read and continued only by those who handle the incident", async () => {
  const { eventId, organiser, clerk, checker, plan, report, first, next, people } = await withPlans()
  await db().dutyShift.update({ where: { id: next.id }, data: { holderId: people.周海燕 } })
  const { incidentId } = accepted(await reportIncident(clerk, report, when))
  async function accountOf(participationId: string | null = null) {
    const { personId } = await db().participation.findUniqueOrThrow({ where: { id: participationId ?? "" } })
    return makeUser(randomUUID(), "CLERK", { eventId, personId })
  }
  const line = incidentEntryInput.parse({ eventId, incidentId, kind: "handled", who: "医生", text: "到场" })
  const readers = {
    organiser,
    reporter: clerk,
    owner: await accountOf(plan.ownerId),
    onDuty: await accountOf(first.holderId),
    checker,
    nextShift: await accountOf(people.周海燕),
  }
  const seen: Record<string, [boolean, string]> = {}
  for (const [who, actor] of Object.entries(readers)) {
    const desk = await incidentsPageData(actor, eventId, LATER)
    expect(desk?.incidents).toHaveLength(1)
    seen[who] = [JSON.stringify(desk).includes("被困"), codeOf(await addIncidentEntry(actor, line, LATER))]
  }
  const handles = [true, "accepted"]
  const stranger = [false, "not_allowed"]
  expect(seen).toEqual({
    organiser: handles,
    reporter: handles,
    owner: handles,
    onDuty: handles,
    checker: stranger,
    nextShift: stranger,
  })
})

test("a photograph that is marked as secret is refused with its line, after the check of rights", async () => {
  const { eventId, organiser, outsider, report } = await withPlans()
  const { incidentId } = accepted(await reportIncident(organiser, report, when))
  const line = { eventId, incidentId, kind: "reported", who: "秘书长", text: "见照片", photo: markedPhoto() }
  expect(codeOf(await addIncidentEntry(outsider, incidentEntryInput.parse(line), LATER))).toBe("no_such_event")
  expect(codeOf(await addIncidentEntry(organiser, incidentEntryInput.parse(line), LATER))).toBe("file_marked_secret")
  expect(await db().incidentEntry.count({ where: { incidentId, text: "见照片" } })).toBe(0)
})

test("a log takes only possible times and real photographs, and a revised plan keeps its old text", async () => {
  const { eventId, organiser, outsider, plan, report } = await withPlans()
  const { incidentId } = accepted(await reportIncident(organiser, report, when))
  const add = (more: object, actor = organiser) =>
    addIncidentEntry(
      actor,
      incidentEntryInput.parse({ eventId, incidentId, kind: "reported", who: "秘书长", text: "电话", ...more }),
      LATER,
    )
  expect(
    [
      await add({ at: "2027-01-13T08:59" }),
      await add({ at: "2027-01-13T10:01" }),
      await add({ photo: new File(["<svg/>"], "a.png") }),
      await add({}, outsider),
    ].map(codeOf),
  ).toEqual(["before_incident", "time_in_future", "upload_wrong_kind", "no_such_event"])
  accepted(await add({ at: "2027-01-13T09:10" }))
  const revised = saveContingencyInput.parse({
    ...plan,
    eventId,
    planId: plan.id,
    steps: "启动发电机",
    reportMinutes: 3,
  })
  accepted(await saveContingency(organiser, revised, when))
  expect(codeOf(await saveContingency(organiser, revised, when))).toBe("changed_meanwhile")
  const desk = await incidentsPageData(organiser, eventId, LATER)
  expect(desk?.incidents.map((one) => incidentCourse(one, desk.now).late)).toEqual([false])
  expect(desk?.notes.filter(({ planId }) => planId === plan.id).map(({ text }) => text)).toEqual([
    expect.stringContaining("启动发电机"),
    expect.stringContaining("应急照明"),
  ])
})

test("all of the day goes through an event file, and forgets an erased person", async () => {
  const { eventId, organiser, plan, report, opening: meetingId } = await withPlans()
  accepted(await reportIncident(organiser, report, when))
  accepted(await draftRunSheet(organiser, { eventId, meetingId, template: "opening", revision: null }))
  accepted(
    await editRunSheet(organiser, { eventId, meetingId, revision: 0, edit: "awards", lines: "陈壬，先进个人，李龚" }),
  )
  accepted(
    await saveContingency(
      organiser,
      saveContingencyInput.parse({ ...plan, eventId, planId: plan.id, steps: "通知陈壬\n其他" }),
      when,
    ),
  )
  accepted(
    await pressSteps(
      organiser,
      { eventId, meetingId },
      [{ kind: "next", stepId: NOT_BEGUN, nonce: "nonce-001", minutes: 0, at: 1 }],
      LATER,
    ),
  )
  const fileOf = async (personalData: boolean) =>
    Buffer.from((await exportEvent(organiser, eventId, { personalData, packed: false }, LATER))?.bytes ?? [])
  expect(String(await fileOf(false))).not.toContain("陈壬")
  const copy = accepted(await uploadEvent(organiser, await fileOf(true), { startsOn: "", title: "" }, LATER))
  expect((await incidentsPageData(organiser, copy.eventId, LATER))?.tasks).toHaveLength(4)
  expect([await db().dutyShift.count(), await db().runMark.count()]).toEqual([2 * 93, 2])
  accepted(await erasePerson(organiser, { eventId, participationId: plan.ownerId ?? "" }))
  expect(String(await fileOf(true))).not.toContain("陈壬")
})

test("closing asks about open tasks, and a mistyped name is corrected by a new line", async () => {
  const { eventId, organiser, plan, report } = await withPlans()
  const { incidentId } = accepted(await reportIncident(organiser, report, when))
  const add = (more: object) =>
    addIncidentEntry(
      organiser,
      incidentEntryInput.parse({ eventId, incidentId, who: "王卫", text: "到场", ...more }),
      LATER,
    )
  const read = async () => {
    const desk = await incidentsPageData(organiser, eventId, LATER)
    const incident = desk?.incidents[0]
    return { tasks: desk?.tasks, entries: incident?.entries, course: incident && incidentCourse(incident, 0) }
  }
  accepted(await add({ kind: "handled", at: "2027-01-13T09:05" }))
  const wrong = (await read()).course?.handled
  const correction = { kind: "handled", correctsId: wrong?.id, who: "王伟" }
  accepted(await add(correction))
  expect((await read()).course?.handled).toMatchObject({ who: "王伟", at: wrong?.at })
  expect((await read()).entries?.map(({ who }) => who).slice(1)).toEqual(["王卫", "王伟"])
  expect([await add(correction), await add({ kind: "informed" }), await add({ kind: "ended" })].map(codeOf)).toEqual([
    "changed_meanwhile",
    "changed_meanwhile",
    "incident_tasks_open",
  ])
  const alarms = async () =>
    (await db().handMessage.count({ where: { kind: "incident" } })) +
    (await db().outboxMessage.count({ where: { kind: "incident" } }))
  expect(await alarms()).toBeGreaterThan(0)
  accepted(await add({ kind: "ended", openTasks: "finish" }))
  expect(await alarms()).toBe(0)
  expect((await read()).tasks?.map(({ status }) => status)).toEqual(plan.steps.map(() => "DONE"))
})
