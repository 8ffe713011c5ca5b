import { type Encoding, encodingNamed } from "@/lib/kernel/decoded"
import { InputError } from "../input-error"

const EXAMPLES = ["utf-8", "gb18030", "big5", "shift_jis", "windows-1250"]

/** The standard name of an encoding on the command line. Throws InputError for an unknown one. */
export function checkedEncoding(name: string | undefined): Encoding | undefined {
  const encoding = encodingNamed(name)
  if (name !== undefined && !encoding) throw new InputError("unknown_encoding", { name, examples: { list: EXAMPLES } })
  return encoding
}
