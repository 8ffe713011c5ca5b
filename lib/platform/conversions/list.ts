import type { Client } from "pg"
import { moveJoiningDetails } from "./joining-details"

/**
 * What a migration does after its SQL, in the same transaction, with rules that the product needs in TypeScript too. A conversion meets
 * the schema of its own migration, so it uses SQL and never the Prisma client.
 */
export const CONVERSIONS: Readonly<Record<string, (client: Client) => Promise<void>>> = {
  "0138_joining_details": moveJoiningDetails,
}
