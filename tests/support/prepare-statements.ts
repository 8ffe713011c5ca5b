import { Client } from "pg"

const patched = globalThis as { huiwuPreparesStatements?: boolean }

/** Longer statements insert many rows, and seldom come twice (characters). */
const LONGEST = 8000

// Parsing and planning are half of PostgreSQL's work in store tests, so Prisma's statements are prepared on the reused database.
if (!patched.huiwuPreparesStatements) {
  const names = new Map<string, string>()
  const { query } = Client.prototype
  Client.prototype.query = function (this: Client, config, ...rest) {
    if (
      config?.name === "" &&
      this.database === `t_${process.pid}` &&
      config.text.length < LONGEST &&
      config.values?.length
    ) {
      if (!names.has(config.text)) names.set(config.text, `s${names.size}`)
      config.name = names.get(config.text)
    }
    return query.call(this, config, ...rest)
  }
}
patched.huiwuPreparesStatements = true
