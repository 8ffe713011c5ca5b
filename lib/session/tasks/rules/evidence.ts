import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { TASK_FILE_LIMITS } from "../schema/choices"

const MB = 2 ** 20

/**
 * Whether one more file may be kept as evidence, of a task or of a follow-up item. `kept`: how many are there. `sentByLink`: the bytes
 * that its sender has sent by link before. Refusals: too_many_files, link_files_full.
 */
export function checkEvidence(bytes: Uint8Array, kept: number, sentByLink: number): Outcome<null> {
  const { most, linkMb } = TASK_FILE_LIMITS
  if (kept >= most) return refuse({ code: "too_many_files", most })
  return sentByLink + bytes.length > linkMb * MB ? refuse({ code: "link_files_full", linkMb }) : accept(null)
}
