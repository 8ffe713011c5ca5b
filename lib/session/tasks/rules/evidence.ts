import { nameByContent } from "@/lib/kernel/file-ending"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { storable } from "@/lib/kernel/storable"
import { TASK_FILE_LIMITS } from "../schema/choices"

const MB = 2 ** 20

/**
 * Whether one more file may be kept as evidence, of a task or of a follow-up item. `kept`: how many are there. `sentByLink`: the bytes
 * that its sender has sent by link before. Refusals: task_file_too_big, link_files_full.
 */
export function checkEvidence(bytes: Uint8Array, kept: number, sentByLink: number): Outcome<null> {
  const { limitMb, most, linkMb } = TASK_FILE_LIMITS
  if (bytes.length > limitMb * MB || kept >= most) return refuse({ code: "task_file_too_big", limitMb, most })
  return sentByLink + bytes.length > linkMb * MB ? refuse({ code: "link_files_full", linkMb }) : accept(null)
}

/** The name under which a file is kept. */
export const evidenceName = (name: string, bytes: Uint8Array): string =>
  storable(nameByContent(name, bytes).slice(-100))
