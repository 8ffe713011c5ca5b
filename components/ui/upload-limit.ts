import { refuse } from "@/lib/kernel/outcome"

/** The server hangs up on more, without a word (next.config.mjs). */
export const UPLOAD_MB = 11

/** The refusal for the input of an action whose files are too large to be sent; null for any other. */
export function refuseUpload(input: unknown) {
  const bytes = Object.values(Object(input))
    .flat()
    .reduce<number>((sum, value) => sum + (value instanceof Blob ? value.size : 0), 0)
  return bytes > UPLOAD_MB * 2 ** 20 ? refuse({ code: "upload_too_big", limitMb: UPLOAD_MB }) : null
}
