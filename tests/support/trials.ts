import { readFileSync } from "node:fs"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import { closeDb } from "@/lib/platform/db"
import { cloneDatabase } from "./clone-database"
import type { Trial } from "./crash-rounds"
import { makeEvent, makeUser, sampleAboutToBePublished } from "./sample-event"

/** `from`: a migrated, empty database on `server`. `template`: the name of the prepared copy. */
type Where = { readonly server: string; readonly from: string; readonly template: string }

/** Prepares a database for a script; nobody stays connected. `fill` returns the script's environment. */
export async function trialOf(
  script: string,
  { server, from, template }: Where,
  fill: () => Promise<Trial["env"]>,
): Promise<Trial> {
  process.env.DATABASE_URL = (await cloneDatabase(server, template, from)).url
  const env = await fill()
  await closeDb()
  delete process.env.DATABASE_URL
  return { script: `tests/support/scripts/${script}.ts`, env, server, template }
}

/** An event without people, into which the file `roster` is imported. */
export const importTrial = (where: Where, roster: string): Promise<Trial> =>
  trialOf("import-roster", where, async () => {
    const organiser = await makeUser("organiser", "ORGANISER")
    return { ROSTER: roster, EVENT_ID: await makeEvent(organiser), USER_ID: organiser.id }
  })

/** An event into which the file `roster` has just been imported, which is then undone. */
export const undoTrial = (where: Where, roster: string): Promise<Trial> =>
  trialOf("undo-newest", where, async () => {
    const organiser = await makeUser("organiser", "ORGANISER")
    const file = { name: "roster.xlsx", bytes: readFileSync(roster) }
    const input = { eventId: await makeEvent(organiser), file, answers: {} }
    for (;;) {
      const preview = await previewImport(organiser, input)
      if (!preview.ok) throw new Error(preview.refusal.code)
      const open = openQuestions(preview.value).filter(({ key }) => !(key in input.answers))
      for (const { key, options } of open) input.answers[key] = options.at(-1).id
      if (open.length > 0) continue
      const outcome = await importEventPeople(organiser, { ...input, digest: preview.value.digest })
      if (!outcome.ok) throw new Error(outcome.refusal.code)
      return { USER_ID: organiser.id }
    }
  })

/** The sample session, whose first version is checked and then published. */
export const publishTrial = (where: Where): Promise<Trial> =>
  trialOf("publish-version", where, async () => {
    const { organiser, versionId } = await sampleAboutToBePublished()
    return { VERSION_ID: versionId, USER_ID: organiser.id }
  })
