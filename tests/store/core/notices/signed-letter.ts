import { lettersFor } from "@/lib/session/letters/queries"
import { editLetterInput, type LetterContent } from "@/lib/session/letters/schema"
import { draftLetter, editLetter, signLetter } from "@/lib/session/letters/store/letters"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import type { SmallSession } from "@/tests/store/workflows/publishing/session"

/** A letter as its page has it, which is also what the stores ask for. */
export async function letterAsShown({ organiser, eventId }: SmallSession, letterId: string) {
  const letter = (await lettersFor(organiser, eventId))?.letters.find(({ id }) => id === letterId)
  if (!letter) throw new Error("no letter")
  return { ...letter, letterId }
}

/** The id of a new, signed notice of the whole session. */
export async function signedLetter(session: SmallSession, annexes: LetterContent["annexes"]): Promise<string> {
  const { organiser, checker, eventId } = session
  const { letterId } = accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId: null }))
  const letter = await letterAsShown(session, letterId)
  const fields = { ...letter, issuer: "云溪县人大常委会办公室", series: "云人常办", annexes }
  accepted(await editLetter(organiser, editLetterInput.parse({ ...letter, edit: "fields", fields })))
  accepted(await signLetter(checker, await letterAsShown(session, letterId), NOW))
  return letterId
}
