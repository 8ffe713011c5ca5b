import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { bilingual } from "@/lib/platform/operator-language"
import type { Held } from "@/lib/workflows/restore/queries/held"
import { resumeInput } from "@/lib/workflows/restore/schema"
import { onDatabase, refuseNeverStarted, visitDatabase } from "./database"
import { options, UsageError } from "./options"

const USAGE = "huiwu outbox [send | discard-old | discard-all]"

function describe(backlog: Held, locale: Locale): string {
  const t = wordsFor(locale, "channels")
  const groups = backlog.groups.map(({ count, channel, subject, isOld }) =>
    [
      String(count).padStart(6),
      channel === "webhook" ? t("restore.webhook") : t(`kinds.${channel}`),
      t(isOld ? "restore.old" : "restore.new"),
      subject.replace(/\p{Cc}/gu, " "),
    ].join("  "),
  )
  return [
    t("restore.title"),
    t("restore.backup", { time: backlog.backupMadeAt.toISOString() }),
    backlog.knowsSent ? t("restore.alreadySent", { count: backlog.alreadySent }) : t("restore.sentUnknown"),
    ...(backlog.sentLater > 0 ? [t("restore.sentLater", { count: backlog.sentLater })] : []),
    ...(backlog.affected.length > 0 ? [t("restore.affected.lead")] : []),
    ...backlog.affected.map(({ title, names }) =>
      `  ${title || t("restore.loss.topic")}: ${listed(names, locale)}`.replace(/\p{Cc}/gu, " "),
    ),
    t("restore.waiting", { count: backlog.count }),
    ...groups,
    "",
    ...resumeInput.shape.decision.options.map(
      (word) => `huiwu outbox ${word.padEnd(12)} ${t(`restore.decisions.${word}`)}`,
    ),
  ].join("\n")
}

/** `huiwu outbox`: shows what waits after a restore, or decides about it. */
export async function run(argv: string[]): Promise<number> {
  const { data, rest } = options(argv)
  const asked = resumeInput.safeParse({ decision: rest.join(" ") }).data
  if (rest.length > 0 && !asked) throw new UsageError(`用法：${USAGE}`, `Usage: ${USAGE}`)
  const database = await visitDatabase(data)
  try {
    await refuseNeverStarted(database.url)
    await onDatabase(database.url, async () => {
      const { OPERATOR } = await import("./account")
      const { heldFor } = await import("@/lib/workflows/restore/queries/held")
      const { resumeSending } = await import("@/lib/workflows/restore/store/resume")
      const backlog = await heldFor(OPERATOR)
      if (backlog && !asked) return console.log(bilingual(describe(backlog, "zh-CN"), describe(backlog, "en")))
      const done = backlog && asked && (await resumeSending(OPERATOR, asked, clock.now()))
      const say = (locale: Locale): string =>
        done?.ok
          ? wordsFor(locale, "channels")("restore.resumed", done.value)
          : wordsFor(locale, "refusals")("nothing_held")
      console.log(bilingual(say("zh-CN"), say("en"), " "))
    })
    return 0
  } finally {
    await database.stop()
  }
}
