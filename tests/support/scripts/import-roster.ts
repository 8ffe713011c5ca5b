// Imports the roster ROSTER into the event EVENT_ID as the user USER_ID; says "ready" when it is about to begin and "done <ms>" after;
// with LINGER it stays until it is killed.
import { readFileSync } from "node:fs"
import { previewRoster } from "@/lib/cli/demo/import-files"
import { must } from "@/lib/cli/demo/must"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { closeDb, db } from "@/lib/platform/db"

const { ROSTER = "", EVENT_ID = "", USER_ID = "" } = process.env
const bytes = readFileSync(ROSTER)
const user = await db().user.findUniqueOrThrow({ where: { id: USER_ID } })
const actor = { kind: "user", id: user.id, name: user.displayName, role: user.role } as const
const input = must("preview", await previewRoster(actor, EVENT_ID, { name: "roster.xlsx", bytes }))
console.log("ready")
const began = performance.now()
must("import", await importEventPeople(actor, input))
console.log(`done ${Math.round(performance.now() - began)}`)
if (process.env.LINGER) setInterval(() => undefined, 1000)
else await closeDb()
