import type { WordedLine } from "@/components/session/itinerary/person-lines"
import type { MeetingStates } from "@/lib/core/meeting-state/schema"
import type { DelegateActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import type { Zone } from "@/lib/kernel/zoned"
import { nounSentence } from "@/lib/platform/noun-words"
import type { OwnDays } from "@/lib/session/itineraries/rules/own-days"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { arrangeLines, type NounLine } from "@/lib/workflows/personal-page/rules"

/** What the nouns have to say to a person, in words: above the card of their next meeting, and below it. */
export async function ownLines(
  { eventId, participationId }: DelegateActor,
  reader: { link: string; locale: Locale; zone: Zone },
  { current, ahead }: OwnDays,
  stateOf: MeetingStates,
  at: Date,
): Promise<Record<"leading" | "later", WordedLine[]>> {
  const now = toMinutes(at)
  const lines = await linesOfPerson({ eventId, participationId, now, meetings: ahead, stateOf })
  const { leading, later } = arrangeLines(lines, current && toMinutes(new Date(current.entry.startsAt)), now)
  const worded = ({ noun, urgency, sentence, path }: NounLine): WordedLine => ({
    urgency,
    text: nounSentence(noun, sentence, reader),
    href: path && `/p/${reader.link}${path}`,
  })
  return { leading: leading.map(worded), later: later.map(worded) }
}
