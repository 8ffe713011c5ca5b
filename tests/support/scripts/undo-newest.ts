// Undoes the newest step as the user USER_ID; says "ready" when it is about to begin and "done <ms>" after.
import { closeDb, db } from "@/lib/platform/db"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"

const user = await db().user.findUniqueOrThrow({ where: { id: process.env.USER_ID } })
const { id, eventId } = await db().step.findFirstOrThrow({ orderBy: { id: "desc" } })
console.log("ready")
const began = performance.now()
const outcome = await undoOrRedo(
  { kind: "user", id: user.id, name: user.displayName, role: user.role },
  { eventId, stepId: String(id), redo: false },
)
if (!outcome.ok) throw new Error(outcome.refusal.code)
console.log(`done ${Math.round(performance.now() - began)}`)
await closeDb()
