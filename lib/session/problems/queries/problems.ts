import { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import type { ProblemRow } from "../schema"

/** SQL: `problem` with its `task` or its `shift`. */
export const PROBLEMS_WITH_WORK = Prisma.sql`"Problem" problem
  LEFT JOIN "Task" task ON task.id = problem."taskId" LEFT JOIN "DutyShift" shift ON shift.id = problem."shiftId"`

/** SQL condition: the reporter still has the work. */
export const HAS_WORK = Prisma.sql`(coalesce(problem."participationId" IN (task."ownerId", task."backupId"), false)
  OR EXISTS (SELECT FROM "TaskHelper" WHERE "taskId" = task.id AND "participationId" = problem."participationId")
  OR EXISTS (SELECT FROM "ShiftHolder" WHERE "shiftId" = shift.id AND "participationId" = problem."participationId"))`

/** SQL condition: somebody still has to do the work. */
export const isStillToDo = (now: Date): Prisma.Sql => Prisma.sql`CASE
  WHEN task.id IS NULL THEN NOT shift.cancelled AND shift."endsAt" > ${now}
  ELSE task.status <> 'DONE' AND NOT EXISTS (SELECT FROM "Meeting" WHERE id = task."meetingId" AND "cancelledAt" IS NOT NULL) END`

const isOpen = (now: Date): Prisma.Sql =>
  Prisma.sql`(problem."answeredAt" IS NULL AND ${HAS_WORK} AND ${isStillToDo(now)})`

const selectProblems = (tx: Tx, where: Prisma.Sql, now: Date): Promise<ProblemRow[]> => tx.$queryRaw<ProblemRow[]>`
  SELECT problem.*, person.name, coalesce(task.title, shift.post) AS title, coalesce(task."dueAt", shift."startsAt") AS at,
    shift."endsAt" AS until, ${HAS_WORK} AS "hasWork", ${isOpen(now)} AS "isOpen"
  FROM ${PROBLEMS_WITH_WORK}
    JOIN "Participation" place ON place.id = problem."participationId" JOIN "Person" person ON person.id = place."personId"
  WHERE ${where} ORDER BY problem."reportedAt", problem.id`

/** The problems that wait in these events, oldest first. Callers check permissions. */
export const loadOpenProblems = (eventIds: readonly string[], now: Date): Promise<ProblemRow[]> =>
  selectProblems(db(), Prisma.sql`problem."eventId" = ANY(${eventIds}) AND ${isOpen(now)}`, now)

/** The answered problems of an event's work that is still to do, oldest first. Callers check permissions. */
export const loadAnsweredProblems = (eventId: string, now: Date): Promise<ProblemRow[]> =>
  selectProblems(
    db(),
    Prisma.sql`problem."eventId" = ${eventId} AND problem."answeredAt" IS NOT NULL AND ${isStillToDo(now)}`,
    now,
  )

/** Somebody's problems that wait or have an answer, oldest first. Callers check permissions. */
export const loadOwnProblems = (
  participationId: string,
  now: Date = clock.now(),
  tx: Tx = db(),
): Promise<ProblemRow[]> =>
  selectProblems(
    tx,
    Prisma.sql`problem."participationId" = ${participationId} AND (problem."answeredAt" IS NOT NULL OR ${isOpen(now)})`,
    now,
  )

/** The answered problems of the user's tasks in events that are not archived. */
export const loadAnswersToUser = ({ id }: UserActor, now: Date): Promise<ProblemRow[]> =>
  selectProblems(
    db(),
    Prisma.sql`person.id = (SELECT "personId" FROM "User" WHERE id = ${id}) AND problem."answeredAt" IS NOT NULL
      AND task."eventId" IN (SELECT id FROM "Event" WHERE "archivedAt" IS NULL)`,
    now,
  )

/** Callers check permissions. */
export const findProblem = async (tx: Tx, eventId: string, id: string, now: Date): Promise<ProblemRow | undefined> =>
  (await selectProblems(tx, Prisma.sql`problem."eventId" = ${eventId} AND problem.id = ${id}`, now))[0]
