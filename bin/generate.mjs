// Generates what the code imports from lib/generated: the types of the messages, the Prisma client, and the files of a
// delegate's page. Then compiles the command.

import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"
import { compile } from "./compile.mjs"
import { writeMessageTypes } from "./message-types.mjs"
import { writeOwnPageFiles } from "./own-page-files.mjs"

const at = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url))
writeMessageTypes(at("messages/zh-CN"), at("lib/generated/messages.d.ts"))

// `prisma generate` looks for a schema engine it does not need: any executable will do.
const prisma = at("node_modules/prisma/build/index.js")
const env = {
  ...process.env,
  PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
  PRISMA_HIDE_UPDATE_MESSAGE: "1",
  CHECKPOINT_DISABLE: "1",
}
const done = spawnSync(process.execPath, [prisma, "generate", "--no-hints"], { env, encoding: "utf8", cwd: at("") })
if (done.status !== 0) {
  process.stderr.write(`${done.stdout}${done.stderr}`)
  process.exit(done.status ?? 1)
}
await writeOwnPageFiles(at)
await compile()
