import pg from "pg"

let pool

/** The least a check-in could cost: one row, without any check. */
export async function POST(request) {
  const { database, nonce } = await request.json()
  pool ??= new pg.Pool({ connectionString: database })
  await pool.query("INSERT INTO bare (nonce) VALUES ($1)", [nonce])
  return Response.json(null)
}
