// Generates what the code imports from lib/generated: the types of the messages, the Prisma client, and the files of a
// delegate's page. Then compiles the command.

import { fileURLToPath } from "node:url"
import { compile } from "./compile.mjs"
import { writeDatabaseClient } from "./database-client.mjs"
import { writeMessageTypes } from "./message-types.mjs"
import { writeOwnPageFiles } from "./own-page-files.mjs"

const at = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url))
writeMessageTypes(at("messages/zh-CN"), at("lib/generated/messages.d.ts"))
await writeDatabaseClient(at)
await writeOwnPageFiles(at)
await compile()
