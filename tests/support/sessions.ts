import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"

/**
 * Makes so many clerks, each signed in, and returns their cookies. One user's requests take turns, so a race needs as many
 * users as clients. `ask` runs SQL in the product's database.
 */
export async function signedInClerks(
  count: number,
  ask: (sql: string) => Promise<unknown>,
): Promise<{ name: string; value: string }[]> {
  await ask(`
    WITH made AS (
      INSERT INTO "User" (id, "loginName", "displayName", role, "passwordHash", "mustChangePassword")
      SELECT 'clerk-' || n, 'clerk-' || n, '经办' || n, 'CLERK', '', false FROM generate_series(1, ${count}) n RETURNING id)
    INSERT INTO "Session" (id, "userId") SELECT id, id FROM made`)
  const cookieOf = async (id: string) => ({
    name: SESSION_COOKIE,
    value: await makeSessionToken({ userId: id, sessionId: id, since: nowSeconds() }),
  })
  return Promise.all(Array.from({ length: count }, (_, n) => cookieOf(`clerk-${n + 1}`)))
}
