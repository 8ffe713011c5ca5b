import { messageOfData } from "@/lib/kernel/sentence"
import type { OwnWords } from "./own-words"

type Props = { words: OwnWords; said?: string; refused?: string; values?: Readonly<Record<string, number>> }

/** The result of the last form, shown on the page to which it returned. Unknown codes in the URL are ignored. `values`: the limits that its refusals name. */
export function AnswerMessage({ words: { t, refusals }, said, refused, values }: Props) {
  if (refused && refusals.has(refused))
    return (
      <p role="alert" className="mx-3 mt-3 mb-0 rounded-lg border border-seal bg-seal-soft px-4 py-[0.6em]">
        <span aria-hidden="true">● </span>
        {messageOfData(refusals, refused, values ?? { most: 0 })}
      </p>
    )
  if (said && t.has(`said.${said}`))
    return (
      <p role="status" className="mx-3 mt-3 mb-0 rounded-lg border border-pine bg-pine-soft px-4 py-[0.6em]">
        <span aria-hidden="true">✓ </span>
        {messageOfData(t, `said.${said}`)}
      </p>
    )
  return null
}
