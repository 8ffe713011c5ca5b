import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { bodySubject, lockBody } from "@/lib/core/directory/store/bodies"
import type { Actor } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { pointsInput } from "../schema/inputs"
import { FIGURES } from "../schema/record"

/** Sets a congress's table of points from a year on. An empty one switches points off. Refuses as `lockBody`. */
export const savePoints = (actor: Actor, { points, ...key }: z.output<typeof pointsInput>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const body = await lockBody(tx, actor, key.bodyId, "run")
    if (!body.ok) return body
    await tx.deputyPoints.upsert({ where: { bodyId_fromYear: key }, create: { ...key, points }, update: { points } })
    const t = wordsFor(DEFAULT_LOCALE, "deputyRecord")
    const rules = FIGURES.flatMap((figure) => {
      const { each, most } = points[figure] ?? {}
      return each ? `${t(`figure.${figure}`)} ${t("points.rule", { each, most: String(most ?? "none") })}` : []
    })
    await writeAudit(tx, actor, {
      action: "record.points",
      subject: bodySubject(body.value),
      after: { title: String(key.fromYear), note: rules, _part: key.fromYear, _unlisted: true },
    })
    return accept(null)
  })
