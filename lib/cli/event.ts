import { z } from "zod"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { migrate } from "@/lib/platform/migrate"
import { behindLines } from "@/lib/workflows/event-file/queries/parts"
import { type EventFile, nextTime } from "@/lib/workflows/event-file/schema/file"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { OPERATOR } from "./account"
import { onDatabase, visitDatabase } from "./database"
import { eventFileAt } from "./files/event-file"
import { refuseForeignFile, writeOutput } from "./files/output"
import { isEventExport } from "./files/output-kinds"
import { InputError } from "./input-error"
import { options } from "./options"
import { flagOption, orBadInput, plainCommand } from "./plain-command"
import { refuseShiftedTimes } from "./repair-times/detect"

const asked = z.object({
  words: z.tuple([z.enum(["export", "import"]), z.string()]),
  output: z
    .string()
    .regex(/\.(json|zip)$/i)
    .optional(),
  "no-personal-data": flagOption,
  "starts-on": nextTime.shape.startsOn,
  title: nextTime.shape.title,
  data: z.string().optional(),
})
type Asked = z.output<typeof asked>

async function write({ words: [, name], output, "no-personal-data": blind }: Asked, locale: Locale): Promise<string> {
  if (!output) throw new InputError("option", { problem: "-o" })
  const all = await db().event.findMany({
    where: { kind: { not: "office" } },
    select: { id: true, title: true, shortTitle: true },
    orderBy: { startsOn: "desc" },
  })
  const exact = all.filter((event) => Object.values(event).includes(name))
  const [only, other] = exact.length > 0 ? exact : all.filter(({ title }) => title.includes(name))
  const made =
    only &&
    !other &&
    (await exportEvent(OPERATOR, only.id, { personalData: !blind, packed: /zip$/i.test(output) }, clock.now()))
  if (!made)
    throw new InputError("no_such_event", {
      name,
      known: { list: all.slice(0, 20).map(({ id, title }) => `${title} ${id}`) },
    })
  if (!made.readable) orBadInput(name, refuse({ code: "too_large_to_read_back" }))
  writeOutput(output, made.bytes, isEventExport, 0o600)
  // Programs read the standard output, which stays one line.
  for (const line of await behindLines(only.id, !blind, locale)) console.error(line)
  return wordsFor(locale, "commands")("print.done", { file: output, size: Math.ceil(made.bytes.length / 1024) })
}

async function take(
  file: EventFile,
  { words: [, name], title, "starts-on": startsOn }: Asked,
  locale: Locale,
): Promise<string> {
  const t = wordsFor(locale, "events.file")
  const { renamed, reseated, ...made } = orBadInput(
    name,
    await importEvent(OPERATOR, file, { startsOn, title }, clock.now()),
  )
  return [
    `${made.title} ${made.eventId}`,
    t("imported", made),
    ...(renamed.length > 0 ? [t("renamed", { names: listed(renamed, locale) })] : []),
    ...(reseated.length > 0 ? [t("reseated", { titles: listed(reseated, locale) })] : []),
  ].join("\n")
}

/** `huiwu event export|import`, beside a running server or without one. */
export const run = plainCommand(
  "huiwu event export EVENT -o FILE.json|FILE.zip [--no-personal-data] [--data DIR]\nhuiwu event import FILE [--starts-on DATE] [--title TITLE] [--data DIR]",
  asked,
  async (given, locale) => {
    const file = given.words[0] === "import" ? eventFileAt(given.words[1]) : null
    // Before the export is recorded in the audit log.
    if (!file && given.output) refuseForeignFile(given.output, isEventExport)
    const database = await visitDatabase(options(given.data ? ["--data", given.data] : []).data)
    try {
      await migrateIfEmpty(database.url)
      await refuseShiftedTimes(database.url)
      console.log(await onDatabase(database.url, () => (file ? take(file, given, locale) : write(given, locale))))
      return 0
    } finally {
      await database.stop()
    }
  },
)

/** An installation that has never been started has no tables. One that has is upgraded by `huiwu start`, which backs it up first. */
async function migrateIfEmpty(url: string): Promise<void> {
  const [row] = await onDatabase(
    url,
    async () => db().$queryRaw<{ empty: boolean }[]>`SELECT to_regclass('"Event"') IS NULL AS empty`,
  )
  if (row?.empty) await migrate(url)
}
