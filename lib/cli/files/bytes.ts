import { headOf } from "@/lib/platform/file-head"
import { InputError } from "../input-error"

/**
 * The contents of a file. Of one beyond `limitMb` only one byte more is read, which is enough for its reader to refuse it. Throws
 * InputError when it does not exist.
 */
export function bytesOf(file: string, limitMb: number): Buffer {
  try {
    return headOf(file, limitMb * 2 ** 20 + 1)
  } catch {
    throw new InputError("missing", { file })
  }
}
