import { useTranslations } from "next-intl"
import { useActionState, useState } from "react"
import { TextField } from "@/components/ui/field"
import { ThumbButton } from "@/components/ui/thumb-button"
import { postFromDoor } from "./server"
import type { DoorSession } from "./session"

type Problem = "" | "unreachable" | "unread" | "listed" | "refused"
const PROBLEMS: Readonly<Record<string, Problem>> = { given_name_unread: "unread", already_listed: "listed" }

/** Asks who has come for a unit's place. It needs the network, because a device's queue holds no names. */
export function NameForm({ session, participationId }: { session: DoorSession; participationId: string }) {
  const t = useTranslations("checkIn")
  const [text, setText] = useState("")
  const [problem, send, busy] = useActionState<Problem>(async (): Promise<Problem> => {
    const { meetingId } = session.state
    const named = await postFromDoor("name", { meetingId, participationId, text }).catch(() => null)
    if (!named) return "unreachable"
    await session.sync()
    return named.ok ? "" : (PROBLEMS[named.refusal.code] ?? "refused")
  }, "")
  return (
    <form action={send} className="flex flex-col gap-2">
      <TextField
        name="text"
        label={t("naming.label")}
        error={problem && t(`naming.${problem}`)}
        value={text}
        onChange={({ target }) => setText(target.value)}
        maxLength={200}
        autoComplete="off"
      />
      <ThumbButton type="submit" disabled={busy || text.trim() === ""}>
        {t("naming.save")}
      </ThumbButton>
    </form>
  )
}
