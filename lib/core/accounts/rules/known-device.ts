import { createHmac } from "node:crypto"

/** Accounts one browser is remembered for. */
const MOST_ACCOUNTS = 8

const markOf = (id: string, loginName: string, key: Buffer): string =>
  createHmac("sha256", key).update(`${id}\n${loginName}`).digest("base64url").slice(0, 22)

/**
 * Which browser this is, when the account has signed in with it before; else null. `cookie` is a random id with one mark for each
 * such account. It opens nothing: it only keeps the wrong passwords of strangers apart.
 */
export function knownDevice(cookie: string, loginName: string, key: Buffer): string | null {
  const [id = "", ...marks] = cookie.split(".")
  return id !== "" && marks.includes(markOf(id, loginName, key)) ? id : null
}

/** The cookie of a browser with which the account has just signed in. `fresh`: 16 random characters, for one without. */
export function rememberDevice(cookie: string, loginName: string, key: Buffer, fresh: string): string {
  const [given = "", ...marks] = cookie.split(".")
  const id = /^[\w-]{16}$/.test(given) ? given : fresh
  const mark = markOf(id, loginName, key)
  const others = id === given ? marks.filter((other) => other !== mark && /^[\w-]{22}$/.test(other)) : []
  return [id, mark, ...others.slice(0, MOST_ACCOUNTS - 1)].join(".")
}
