// The first release had other names for severities and kinds of meetings. Files may use them, and HUIWU_OUTPUT_VERSION=1
// writes them (docs/operating/upgrading.md).

import { z } from "zod"
import { type EventSettings, eventSettings } from "@/lib/core/events/schema"
import { type KindNames, kindRules, usualWord } from "@/lib/core/meetings/schema/kinds"
import { SEVERITY_CHOICES, type SeverityChoice } from "@/lib/kernel/severity"
import { wantsFirstOutput } from "@/lib/platform/first-output"

const RENAMED = { refuse: "blocksSaving", block: "blocksPublishing", warn: "warning", ignore: "hidden" } as const
const EARLIER = z.enum(["refuse", "block", "warn", "ignore"])

/** A severity as the JSON of a command names it. The first release had no gates: what closes one is a warning there. */
export const severityInJson = (severity: SeverityChoice): string =>
  wantsFirstOutput() ? (EARLIER.options.find((name) => RENAMED[name] === severity) ?? "warn") : severity

/** A kind of meeting as the JSON of a command names it. */
export const kindInJson = (kind: string): string => (wantsFirstOutput() ? usualWord(kind) : kind)

const LATER_KINDS = ["TALK", "PANEL", "WORKSHOP", "BREAK", "RECEPTION"]

/** The names of kinds without those that were added later. A command's JSON gives "Workshop" as the file wrote it, and as it always has. */
export function withoutLaterKinds(names: KindNames): KindNames {
  const usual = LATER_KINDS.flatMap((kind) => kindRules(kind).words)
  const labels = Object.keys(names).filter((name) => LATER_KINDS.includes(names[name] ?? ""))
  return { ...names, ...Object.fromEntries([...usual, ...labels].map((name) => [name.toLowerCase(), null])) }
}

/** An event's customs as a file holds them. */
export const customsInFile = eventSettings.extend({
  severities: z
    .record(z.string().max(40), z.union([z.enum(SEVERITY_CHOICES), EARLIER.transform((name) => RENAMED[name])]))
    .default({}),
})

export const customsInJson = (customs: EventSettings): object => ({
  ...customs,
  severities: Object.fromEntries(
    Object.entries(customs.severities).map(([code, chosen]) => [code, severityInJson(chosen)]),
  ),
})
