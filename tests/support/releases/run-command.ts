import { createReadStream, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { vi } from "vitest"
import { z } from "zod"
import { main } from "@/lib/cli/main"
import { commandOf } from "../command"
import { isObject, SENTENCE } from "./compare"
import { headingsOf } from "./contents"
import { fileOf, INPUTS } from "./recorded"

/** What a script gets from one command line. */
export const answerShape = z.object({
  exit: z.number(),
  /** The standard output of `--json`. */
  json: z.unknown().optional(),
  /** The standard output of a command that filters its input. */
  output: z.string().optional(),
  /** The file that was written: its value if it is JSON, otherwise its first bytes. */
  file: z.unknown().optional(),
  headings: z.record(z.string(), z.array(z.string())).optional(),
})
export type Answer = z.output<typeof answerShape>

/** The path of a file that a line names; any other word as it is. */
export const pathOf = (word: string, release: string): string =>
  [path.join(INPUTS, word), fileOf(release, word)].find((file) => /^[\w-]+\.\w+$/.test(word) && existsSync(file)) ??
  word

/** Replaces the sentences for people, which are no part of the promise. */
export function withoutSentences(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutSentences)
  if (!isObject(value)) return value
  const isSentence = (key: string): boolean =>
    ["why", "text", "because"].includes(key) || (key === "subject" && "kind" in value && !("a" in value))
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      typeof inner === "string" && isSentence(key) ? SENTENCE : withoutSentences(inner),
    ]),
  )
}

async function writtenTo(file: string): Promise<Pick<Answer, "file" | "headings">> {
  const bytes = readFileSync(file)
  if (file.endsWith(".xlsx")) return { headings: await headingsOf(bytes) }
  return { file: file.endsWith(".json") ? JSON.parse(bytes.toString()) : bytes.toString("latin1", 0, 4) }
}

/** Runs a line of `COMMAND_LINES` in this process, with the files of a release. */
export async function runLine(line: string, release: string): Promise<Answer> {
  const [words = "", input] = line.split(" < ")
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-release-"))
  const argv = words
    .split(" ")
    .map((word) => (word.startsWith("out.") ? path.join(folder, word) : pathOf(word, release)))
  const written: string[] = []
  const spies = input
    ? [
        vi.spyOn(process, "stdin", "get").mockReturnValue(createReadStream(pathOf(input, release)) as never),
        vi.spyOn(process.stdout, "write").mockImplementation((more) => written.push(String(more)) > 0),
      ]
    : []
  try {
    const { code, out } = await commandOf(main)(...argv)
    const output = argv.find((word) => word.startsWith(folder) && existsSync(word))
    return {
      exit: code,
      ...(argv.includes("--json") && out !== "" ? { json: JSON.parse(out) } : {}),
      ...(written.length > 0 ? { output: written.join("") } : {}),
      ...(output ? await writtenTo(output) : {}),
    }
  } finally {
    for (const spy of spies) spy.mockRestore()
    rmSync(folder, { recursive: true })
  }
}
