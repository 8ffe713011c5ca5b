import type { Tx } from "@/lib/platform/db"
import { collectText, findNamed } from "../rules/names-in"

/** `isListed`: on the list of the file's event, unless that is the office's own. */
type PersonInFile = { id: string; name: string; isGiven: boolean; isListed: boolean }

/**
 * The persons in a file: those with these person or participation ids, and those whom its content names. Of namesakes, the given
 * ones are meant, else those on the event's list, else all.
 */
export async function loadPersonsIn(
  tx: Tx,
  eventId: string | null,
  ids: readonly string[],
  content: unknown,
): Promise<PersonInFile[]> {
  const text = collectText(content)
  if (text === "" && ids.length === 0) return []
  const characters = [...new Set(text)].filter((character) => !/[\p{Cc}\p{Cs}]/u.test(character))
  const candidates = await tx.$queryRaw<PersonInFile[]>`
    WITH ids AS (SELECT unnest(${[...ids]}::text[]) AS id),
      given AS (SELECT id FROM ids UNION SELECT "personId" FROM "Participation" JOIN ids USING (id)),
      signs AS (SELECT unnest(${characters}::text[]) AS sign)
    SELECT id, name, id IN (SELECT id FROM given) AS "isGiven",
      id IN (SELECT "personId" FROM "Participation" JOIN "Event" event ON event.id = "eventId"
        WHERE event.id = ${eventId}::text AND event.kind <> 'office') AS "isListed"
    FROM "Person" WHERE id IN (SELECT id FROM given)
      OR NOT "isPlaceholder" AND left(name, 1) IN (SELECT sign FROM signs) AND right(name, 1) IN (SELECT sign FROM signs)`
  const named = findNamed(text, candidates)
    .filter((namesakes) => !namesakes.some(({ isGiven }) => isGiven))
    .flatMap((namesakes) => {
      const onList = namesakes.filter(({ isListed }) => isListed)
      return onList.length > 0 ? onList : namesakes
    })
  return [...candidates.filter(({ isGiven }) => isGiven), ...named]
}
