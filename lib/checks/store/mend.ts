import type { z } from "zod"
import { inEventAs } from "@/lib/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { unwaiveAsk } from "@/lib/occupancy/schema/waiver"
import { mayEditWordings } from "@/lib/wordings/policy"
import { mendWording } from "@/lib/wordings/store"
import { findingStream } from "../queries/stream"

/** 采用: makes the change that a finding offers. Refuses `no_such_finding` when it is no longer found as it was shown. */
export const mendFinding = (actor: Actor, { eventId, findingKey }: z.output<typeof unwaiveAsk>) =>
  inEventAs(actor, eventId, mayEditWordings, async (tx, event) => {
    const { mend, evidence } = (await findingStream(event, tx)).findings.find(({ key }) => key === findingKey) ?? {}
    if (!mend || !evidence) return refuse({ code: "no_such_finding" })
    await mendWording(tx, actor, eventId, mend, evidence)
    return accept(null)
  })
