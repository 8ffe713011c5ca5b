import { accept } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { iso, tokenRow } from "../schema/common"
import { attendanceOperations } from "./areas/attendance"
import { directoryOperations } from "./areas/directory"
import { followUpOperations } from "./areas/follow-up"
import { meetingOperations } from "./areas/meetings"
import { roomOperations } from "./areas/rooms"
import { webhookOperations } from "./areas/webhooks"
import { workOperations } from "./areas/work"
import { type Operation, operation } from "./operation"

/** Everything that the API does. The route, the description and the tests of rights all read this table. */
export const OPERATIONS: readonly Operation[] = [
  operation({
    name: "getToken",
    method: "GET",
    path: "/tokens/current",
    area: null,
    summary: "Read the rights and the account of the token in use",
    answer: tokenRow,
    run: async ({ actor, token }) =>
      accept({
        ...pick(token, ["name", "writes", "privateFields", "areas"]),
        expiresAt: iso(token.expiresAt),
        account: pick(actor, ["id", "name", "role"]),
      }),
  }),
  ...directoryOperations,
  ...roomOperations,
  ...meetingOperations,
  ...attendanceOperations,
  ...workOperations,
  ...followUpOperations,
  ...webhookOperations,
]

const isId = (part: string): boolean => part.startsWith("{")

/** Paths with fewer ids come first, so that /people/batches is not read as a person. */
const PATHS = [...new Set(OPERATIONS.map(({ path }) => path))]
  .map((path) => ({ parts: path.split("/"), operations: OPERATIONS.filter((other) => other.path === path) }))
  .sort((a, b) => a.parts.filter(isId).length - b.parts.filter(isId).length)

/** The operations at a path below the root, and the ids in it. None for an unknown path. */
export function operationsAt(path: string): { operations: readonly Operation[]; ids: string[] } {
  const given = path.split("/")
  const fits = (part: string, at: number): boolean => (isId(part) ? given[at] !== "" : part === given[at])
  const { parts = [], operations = [] } =
    PATHS.find((known) => known.parts.length === given.length && known.parts.every(fits)) ?? {}
  return { operations, ids: given.filter((_, at) => isId(parts[at] ?? "")).map(decodeURIComponent) }
}
