import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { vi } from "vitest"
import { STANDARD_KEEP } from "@/lib/cli/backup-keep"
import { backUpIfDue } from "@/lib/cli/backup-nightly"
import { signIn } from "@/lib/core/accounts/store/sign-in"
import { sealAudit } from "@/lib/core/audit/store/seal"
import { writeBackup } from "@/lib/platform/backup/write"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { productVersion } from "@/lib/platform/health"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { makeMessagesByHand } from "./make-by-hand"
import { makeCars, makeReadings, makeVeterans } from "./make-cars"
import { makeApiUse, makeNeighbour, makeScreens } from "./make-connections"
import { makeDirectory, makeDirectoryChoices, makeLinkCheck, makeYearPlan } from "./make-directory"
import { makeDeputyRecord, makeFollowUp, makeMinutes, makeSuggestions } from "./make-follow-up"
import { makeCosts, makeLodgingAndBuses, makeMaterials, makeVisit } from "./make-logistics"
import { makePlan } from "./make-plan"
import {
  makeArchives,
  makeLetter,
  makeNotices,
  makePreparations,
  makeSteps,
  makeTheDay,
  makeWaiver,
} from "./make-records"
import { fileOf, RECORDED_AT, writeRecord } from "./recorded"
import { unfilled } from "./stored-rows"

export const ACCESS = {
  secret: "the-made-up-secret-of-a-recorded-release",
  loginName: "admin",
  password: "qx7m-vk2t-hw9r-zp4c",
}

/** Fills the empty database at `url` through this checkout's own actions, and writes the release's back-up and event files. */
export async function makeStored(release: string, url: string): Promise<void> {
  const key = ACCESS.secret
  mkdirSync(fileOf(release, ""), { recursive: true })
  vi.stubEnv("NEXTAUTH_SECRET", key)
  // Nothing sends here: with this setting, mails are written to the outbox.
  vi.stubEnv("SMTP_URL", "smtp://localhost:25")
  const now = vi.spyOn(clock, "now").mockReturnValue(new Date("2026-12-21T02:00:00Z"))
  const session = await makePlan(ACCESS)
  await makeNotices(session)
  await makePreparations(session)
  const directory = await makeDirectory(session)
  await makeYearPlan(directory.bodyId)
  await makeLodgingAndBuses(session)
  await makeCosts(session)
  const cars = await makeCars(session)
  const suggestions = await makeSuggestions(session)
  const ids = {
    ...session.ids,
    ...directory,
    ...cars,
    ...suggestions,
    ...(await makeMaterials(session)),
    ...(await makeVisit(session)),
    ...(await makeVeterans(session)),
    ...(await makeFollowUp(session)),
    ...(await makeNeighbour(session)),
    ...(await makeScreens(session)),
    ...(await makeApiUse(session)),
  }
  now.mockReturnValue(new Date("2027-01-13T01:10:00Z"))
  await makeTheDay(session)
  await makeReadings(cars)
  const poll = await makeMinutes(session)
  await makeDeputyRecord(session, ids)
  await makeDirectoryChoices(session)
  await makeLinkCheck(session)
  const byHand = await makeMessagesByHand(session)
  await makeLetter(byHand.smallEventId, byHand.smallMeetingId)
  now.mockReturnValue(RECORDED_AT)
  await makeArchives([ids.visitId, byHand.smallEventId])
  const steps = await makeSteps(session)
  await makeWaiver(session)

  for (const [name, eventId] of Object.entries({ "event.json": ids.eventId, "visit.json": ids.visitId })) {
    const file = await exportEvent(session.admin, eventId, { personalData: true, packed: false }, RECORDED_AT)
    writeFileSync(fileOf(release, name), file?.bytes ?? "")
  }
  await signIn(
    { loginName: "shenhe", password: "a wrong one", code: "" },
    { address: "10.0.0.9", agent: "", device: "" },
  )
  await sealAudit(clock.now, 0)
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-release-"))
  await backUpIfDue({ databaseUrl: url, folder, key, keep: STANDARD_KEEP, now: clock.now })
  rmSync(folder, { recursive: true })
  await db().backupRun.updateMany({ data: { host: "huiwu", file: "backups/huiwu-2027-01-13-1200.huiwu" } })

  const about = { version: productVersion(), madeAt: RECORDED_AT, key }
  await writeBackup(url, fileOf(release, "backup.huiwu"), about)
  const { id: changeId } = await db().lateChange.findFirstOrThrow()
  const { id: incidentId } = await db().incident.findFirstOrThrow()
  const { id: electionId } = await db().election.findFirstOrThrow({ where: { title: "选举" } })
  writeRecord(release, "access.json", {
    ...ACCESS,
    ids: { ...ids, ...byHand, ...steps, ...poll, changeId, incidentId, electionId },
  })
  const empty = await unfilled(release)
  if (empty.length > 0) throw new Error(`Add steps to a file make-*.ts that fill these tables: ${empty.join(", ")}`)
}
