import { randomUUID } from "node:crypto"

/** A new UUID v7, like those of the database client. For rows written in bulk that refer to each other. */
export function newId(): string {
  const time = Date.now().toString(16).padStart(12, "0")
  // What follows the version digit is the same in a random UUID.
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`
}
