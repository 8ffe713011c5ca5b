import type { Trial } from "./inputs"
import { WORLD } from "./world"

const { eventId, taskId: someId } = WORLD
/** The plan belongs to the office. Its readers and writers are tried by each role in tests/store/workflows/year. */
const ofPlan = (input: object, mayRefuse: string[] = []): Trial => ({
  input,
  allowedFor: ["idle_clerk", "other_organiser", "other_clerk"],
  mayRefuse,
})
const ofLine = (input: object = {}): Trial => ofPlan({ lineId: someId, ...input }, ["no_such_line"])
const lesson = { eventId, source: "own", key: "spare-batteries" }

export const yearInputs: Record<string, Trial> = {
  saveYearLineAction: ofPlan({
    lineId: "a-line",
    year: 2027,
    kind: "work",
    span: "year",
    day: "2027-01-01",
    title: "立法调研",
  }),
  deleteYearLineAction: ofLine(),
  tickYearLineAction: ofLine({ doneOn: "" }),
  countYearTopicAction: ofLine({ eventId, counts: false }),
  makeYearLineAction: ofLine(),
  followYearLineAction: ofLine(),
  saveYearPlanAction: ofPlan({ year: 2027, revision: 0, intro: "总体要求" }, ["changed_meanwhile"]),
  saveRhythmAction: ofPlan({ bodyId: someId, everyMonths: 2, firstMonth: 2, date: 15, noticeDays: 7 }, [
    "no_such_body",
  ]),
  adoptYearAction: ofPlan({ year: 2027, origins: ["law accounts"] }),
  keepLessonAction: { input: { ...lesson, text: "备好话筒电池", area: "equipment", form: "check", leadDays: 1 } },
  decideLessonAction: { input: { ...lesson, kept: false }, mayRefuse: ["no_such_lesson"] },
  carryLessonsAction: { input: { eventId: someId, toId: eventId }, mayRefuse: ["no_such_event"] },
  gatherArchiveAction: { input: { eventId } },
  cancelGatheringAction: { input: { eventId } },
  withdrawArchiveAction: { input: { eventId } },
  saveArchiveRulesAction: { input: { fonds: "0012" }, allowedFor: ["other_organiser"] },
}
