import { readFileSync } from "node:fs"
import { InputError } from "../input-error"

/** The contents of a file. Throws InputError when it does not exist. */
export function bytesOf(file: string): Buffer {
  try {
    return readFileSync(file)
  } catch {
    throw new InputError("missing", { file })
  }
}
