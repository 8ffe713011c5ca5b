import { coverAmong, coverOf } from "@/lib/core/findings/rules/cover"
import type { Cover, Finding } from "@/lib/core/findings/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { coversOfGate, type GateClosed, signedFor } from "@/lib/workflows/readiness/rules/gates"
import type { FileTables } from "../schema/tables"

type Signed = Pick<FileTables, "Waiver" | "GateClosing">

/** What names a finding in a file: what it says, because its key is made of ids. */
const findingSignature = ({ code, about, at, area, sentence }: Finding): string =>
  `${code}:${fingerprint(JSON.stringify([about, at, area, sentence]))}`

/** By the key of each cover, the name of the finding that it covers now. */
function namesOf(covers: readonly Cover[], findings: readonly Finding[]): Map<string | undefined, string> {
  const coverFor = coverAmong(covers)
  return new Map(findings.map((finding) => [coverFor(finding)?.findingKey, findingSignature(finding)]))
}

/**
 * Waivers and signatures at gates as a file holds them. Waivers for no finding are left out. `waivers` and `closings`: the
 * same rows with their members.
 */
export function signedInFile(
  { Waiver, GateClosing }: Signed,
  findings: readonly Finding[],
  waivers: readonly Cover[],
  closings: readonly GateClosed[],
): Signed {
  const waived = namesOf(waivers, findings)
  return {
    Waiver: Waiver.flatMap((waiver) => {
      const findingKey = waived.get(waiver.findingKey)
      return findingKey ? { ...waiver, findingKey } : []
    }),
    GateClosing: GateClosing.map((row) => {
      const stored = closings.find(({ meetingId, gate }) => meetingId === row.meetingId && gate === row.gate)
      const names = namesOf(coversOfGate(stored ?? row), findings)
      return { ...row, redKeys: row.redKeys.map((key) => names.get(key) ?? key) }
    }),
  }
}

/** The rows to store for those of a file, given the findings of the imported event. */
export function signedFromFile({ Waiver, GateClosing }: Signed, findings: readonly Finding[]) {
  const named = new Map(findings.map((finding) => [findingSignature(finding), finding]))
  return {
    Waiver: [...new Map(Waiver.map((waiver) => [named.get(waiver.findingKey), waiver]))].flatMap(([finding, waiver]) =>
      finding ? { ...waiver, ...coverOf(finding) } : [],
    ),
    GateClosing: GateClosing.map((row) => ({
      ...row,
      ...signedFor(row.redKeys.flatMap((name) => named.get(name) ?? [])),
      // Those that were mended since still count as signed for.
      redKeys: row.redKeys.map((name) => named.get(name)?.key ?? name),
    })),
  }
}
