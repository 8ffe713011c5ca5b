import { execFileSync, spawnSync } from "node:child_process"
import { randomInt } from "node:crypto"
import { chmodSync, chownSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { loadBackup } from "@/lib/cli/backup-load"
import { writeBackup } from "@/lib/platform/backup/write"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { asProgram, grantToProgram } from "@/lib/platform/postgres/grants"
import { placeOf } from "@/lib/platform/postgres/place"
import { makeDatabase } from "./clone"
import type { TestDatabase } from "./clone-database"

/** Whether this machine has all of 127.0.0.0/8 for itself, and can make a certificate. */
export const mayServeOutside =
  process.platform === "linux" && spawnSync("openssl", ["version"], { stdio: "ignore" }).status === 0

/** One of this machine's own addresses, on which nobody else listens: the usual port is free there. */
const HOST = `127.${randomInt(1, 255)}.${randomInt(255)}.${randomInt(1, 255)}`

function certify(key: string, certificate: string): void {
  const about = ["-subj", `/CN=${HOST}`, "-addext", `subjectAltName=IP:${HOST}`]
  const files = ["-keyout", key, "-out", certificate]
  execFileSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", ...about, ...files], {
    stdio: "ignore",
  })
  chmodSync(key, 0o600)
}

/**
 * A second PostgreSQL server, as an office may have one: reached over the network, encrypted, its certificate checked. `fill`
 * gets the owner's address of an empty database.
 */
export async function externalServer(fill: (url: string) => Promise<void>): Promise<TestDatabase> {
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-external-"))
  chmodSync(data, 0o711)
  const key = path.join(data, "key.pem")
  const certificate = path.join(data, "certificate.pem")
  certify(key, certificate)
  // As root, the server runs as a user of its own, and takes no key that belongs to somebody else.
  const { owner } = placeOf(data)
  if (owner) chownSync(key, owner.uid, owner.gid)
  const server = await startEmbedded(data, {
    settings: { listen_addresses: HOST, ssl: "on", ssl_cert_file: certificate, ssl_key_file: key },
  })
  const url = `postgresql://huiwu@${HOST}:5432/huiwu?sslmode=verify-full&sslrootcert=${encodeURIComponent(certificate)}`
  await fill(url)
  await grantToProgram(url, asProgram(url))
  const drop = async (): Promise<void> => {
    await server.stop()
    rmSync(data, { recursive: true, force: true })
  }
  return { url, programUrl: asProgram(url), drop }
}

/** The sample on a server of its own, to which it moved by a backup. */
export const externalSample = (): Promise<TestDatabase> =>
  externalServer(async (url) => {
    const sample = await makeDatabase()
    const folder = mkdtempSync(path.join(tmpdir(), "huiwu-move-"))
    const from = { file: path.join(folder, "sample.huiwu"), key: "a passphrase for the move" }
    await writeBackup(sample.url, from.file, { version: "test", madeAt: new Date(0), key: from.key })
    await sample.drop()
    await loadBackup(url, from)
    rmSync(folder, { recursive: true })
  })
