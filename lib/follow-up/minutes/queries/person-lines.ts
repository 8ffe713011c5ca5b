import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { ownBulletins } from "./bulletins"

/** The delegations that the person records for or may head, with all that changes their lines. */
export const rows: PersonLines["rows"] = () => Prisma.sql`
  SELECT g.id, r."participationId", e."draftRevision",
    (SELECT string_agg(b.state, ' ' ORDER BY b.day) FROM "Bulletin" b WHERE b."groupId" = g.id) AS states
  FROM "Group" g LEFT JOIN "BulletinRecorder" r ON r."groupId" = g.id
  WHERE g."eventId" = e.id AND (r."participationId" = place.id
    OR (g.id = place."groupId" AND place."groupRole" IN ('HEAD', 'DEPUTY_HEAD') AND EXISTS (SELECT FROM "Bulletin" b WHERE b."groupId" = g.id)))
  ORDER BY g.id`

export const lines: PersonLines["lines"] = async (found, person) => {
  const own = z.array(z.unknown()).parse(found).length > 0 ? await ownBulletins(person) : null
  if (!own) return []
  const line = (key: string, { id, name }: { id: string; name: string }, waitsIn: string): PersonLine => {
    const count = own.pageData.bulletins.filter(({ groupId, state }) => groupId === id && state === waitsIn).length
    return {
      at: count > 0 ? person.now : null,
      section: count > 0 ? "toDo" : "own",
      urgency: count > 0 ? "late" : "planned",
      sentence: { key: `personLines.${key}`, values: { delegation: name, count } },
      path: "/bulletins",
    }
  }
  return [
    ...own.recorded.map((delegation) => line("write", delegation, "returned")),
    ...own.headed.map((delegation) => line("confirm", delegation, "sent")),
  ]
}
