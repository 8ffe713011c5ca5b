import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { isSame } from "@/lib/kernel/same"
import { verifyBackup } from "@/lib/platform/backup/file"
import { closeDb, db } from "@/lib/platform/db"
import { smtpTransport } from "@/lib/platform/mail"
import { migrate } from "@/lib/platform/migrate"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { urlOf } from "@/lib/platform/postgres/place"
import { plainMail } from "@/tests/support/plain-mail"
import { endLater } from "../bench/end-later"
import type { BenchLine } from "../bench/line"
import { type MailServer, startMailServer } from "../store/core/notices/mail/mail-server"
import { cloneDatabase } from "../support/clone-database"
import { killWhileRunning, runScript, said } from "../support/crash"
import type { Trial } from "../support/crash-rounds"
import { rosterFile } from "../support/roster-file"
import { importTrial, publishTrial, trialOf, undoTrial } from "../support/trials"
import { ask, wholeState } from "../support/whole-state"
import type { Bounds } from "./main"
import { timed } from "./served"

const MAILS = 30

/** What a run has left behind, once the product has done what it does after a restart. */
type Look = (url: string) => Promise<unknown>

/**
 * Kills a script at `rounds` moments spread over the time it takes, each time on a fresh copy of its database. What it leaves
 * must be what an undisturbed run leaves, or, if `mayBeUndone`, what there was before.
 */
async function strike(
  name: string,
  trial: Trial,
  rounds: number,
  look: Look,
  { mayBeUndone = true } = {},
): Promise<BenchLine> {
  const fresh = async () => ({
    ...trial.env,
    DATABASE_URL: (await cloneDatabase(trial.server, "struck", trial.template)).url,
  })
  const first = await fresh()
  const whole = mayBeUndone ? [await look(first.DATABASE_URL)] : []
  const run = runScript(trial.script, [], first)
  await said(run, /ready/)
  const { ms, value: code } = await timed(() => run.ended)
  if (code !== 0) throw new Error(run.output())
  whole.push(await look(first.DATABASE_URL))
  let reach = ms
  let broken = 0
  for (let killed = 0; killed < rounds; ) {
    const env = await fresh()
    const ended = await killWhileRunning(trial.script, env, reach, () => (killed + 0.5) / rounds)
    if (ended === "SIGKILL") killed += 1
    else if (ended === 0) reach *= 0.9
    else throw new Error(`${trial.script} ended with ${ended}`)
    const left = await look(env.DATABASE_URL).catch((error: unknown) => String(error))
    if (!whole.some((state) => isSame(state, left))) broken += 1
  }
  return {
    name: `kill -9 × ${rounds} during ${name}`,
    value: broken,
    unit: "",
    limit: 0,
    note: `a run takes ${ms.toFixed(0)} ms`,
  }
}

/** Finishes the upgrade, and returns the columns, indexes and rows it has made. */
async function upgraded(url: string): Promise<unknown> {
  await migrate(url)
  const parts = await ask(
    url,
    `
    SELECT concat_ws(' ', table_name, column_name, data_type) FROM information_schema.columns WHERE table_schema = 'public'
    UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1`,
  )
  return { parts, rows: await wholeState(url) }
}

/** Whether there is a back-up; throws when it is not whole. */
async function backedUp(file: string): Promise<boolean> {
  if (!existsSync(file)) return false
  await verifyBackup({ file, key: "a long passphrase" }).finally(() => rmSync(file))
  return true
}

/** Sends the rest once the dead process's claims have run out. Returns all that has arrived, as recipient and Message-ID. */
async function delivered(url: string, mail: MailServer): Promise<string[]> {
  process.env.DATABASE_URL = url
  const transport = smtpTransport(mail.url)
  await drainOutbox(() => new Date(Date.now() + 15 * 60_000), transport)
  transport.close()
  await closeDb()
  return mail.received.splice(0).map(({ to, messageId }) => `${to} ${messageId}`)
}

async function mailLines(server: string, rounds: number): Promise<BenchLine[]> {
  const mail = await startMailServer()
  const trial = await trialOf("drain-mail", { server, from: "fresh", template: "mailing" }, async () => {
    const payload = (n: number) => ({ to: `${n}@example.cn`, ...plainMail("通知", "通知"), eventId: "", name: "" })
    const data = Array.from({ length: MAILS }, (_, n) => ({ kind: "drill", dedupeKey: `${n}`, payload: payload(n) }))
    await db().outboxMessage.createMany({ data })
    return { SMTP_URL: mail.url }
  })
  const repeats: number[] = []
  const look: Look = async (url) => {
    const all = await delivered(url, mail)
    const distinct = [...new Set(all)].sort()
    if (distinct.length !== MAILS) throw new Error(`${distinct.length} of ${MAILS} mails`)
    repeats.push(all.length - distinct.length)
    return distinct
  }
  const line = await strike("sending mail: lost, or sent as a second message", trial, rounds, look, {
    mayBeUndone: false,
  })
  await mail.stop()
  // SMTP cannot be asked whether the mail that was under way has arrived.
  const note = `${repeats.reduce((sum, count) => sum + count)} in all`
  return [
    line,
    {
      name: "… most mails of one kill repeated under their Message-ID",
      value: Math.max(...repeats),
      unit: "",
      limit: 1,
      note,
    },
  ]
}

/** Kills the program `times` times: during an import, its undo, a publication, an upgrade, a back-up and the sending of mail. */
export async function drill({ times }: Bounds): Promise<BenchLine[]> {
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-drill-"))
  chmodSync(data, 0o711)
  const { place } = await startEmbedded(data)
  endLater(data, place)
  process.env.NEXTAUTH_SECRET = "a secret for this drill and for nothing else"
  process.env.HUIWU_URL = "http://localhost"
  const server = urlOf(place, "postgres")
  await migrate((await cloneDatabase(server, "fresh", "template0")).url)
  await migrate((await cloneDatabase(server, "outdated", "template0")).url, "0004_severity_names")
  const roster = path.join(data, "roster.xlsx")
  writeFileSync(roster, await rosterFile(1000))
  const file = path.join(data, "struck.huiwu")
  const importing = await importTrial({ server, from: "fresh", template: "importing" }, roster)
  const undoing = await undoTrial({ server, from: "fresh", template: "undoing" }, roster)
  const publishing = await publishTrial({ server, from: "fresh", template: "publishing" })
  const upgrading = await trialOf("migrate", { server, from: "outdated", template: "upgrading" }, async () => ({}))
  const saving = await trialOf("back-up", { server, from: "publishing", template: "saving" }, async () => ({
    FILE: file,
  }))
  const rounds = Math.ceil(times / 6)
  return [
    await strike("an import: half written", importing, rounds, wholeState),
    await strike("the undo of an import: half taken back", undoing, rounds, wholeState),
    await strike("publishing: half written", publishing, rounds, wholeState),
    await strike("an upgrade: not finished by the next start", upgrading, rounds, upgraded, { mayBeUndone: false }),
    await strike("a back-up: a file that is not whole", saving, rounds, () => backedUp(file)),
    ...(await mailLines(server, rounds)),
  ]
}
