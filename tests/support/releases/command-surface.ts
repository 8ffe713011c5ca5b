import { readFileSync } from "node:fs"
import { isDeepStrictEqual } from "node:util"
import { main } from "@/lib/cli/main"
import { inCurrentShape } from "@/lib/workflows/event-file/rules/upgrade/upgrade"
import { commandOf } from "../command"
import { addTo, isObject, type Surface } from "./compare"
import { fieldsOf, observing } from "./observe"
import { type Answer, pathOf, runLine } from "./run-command"

/** Commands for developers, which would set to work whatever flag they get. Only their names are held. */
const UNASKED = ["bench", "drill", "migration:new"]
/** Second words that lead to a command with flags of its own. */
const SECOND_WORDS = /^(?:rooms free|seat order|seat change)/

const commandIn = (line: string): string => SECOND_WORDS.exec(line)?.[0] ?? line.split(" ")[0] ?? ""

/** Every command of the help with its flags. A command is asked with a flag that none has, so it stops before any work. */
async function flagSurface(lines: readonly string[]): Promise<Surface> {
  const { out } = await commandOf(main)("help")
  const names = [...out.matchAll(/^ {2}([a-z][\w:-]*) /gm)].map(([, name = ""]) => name)
  const surface: Surface = {}
  addTo(surface, "commands", names)
  for (const command of new Set([...names, ...lines.map(commandIn)].filter((name) => !UNASKED.includes(name)))) {
    const flags: string[] = []
    const options: Parameters<typeof observing>[0]["options"] = (all) => {
      for (const [name, { type, short, multiple }] of Object.entries(all)) {
        const forms = [`--${name}`, ...(short ? [`-${short}`] : [])]
        flags.push(...forms.map((form) => (type === "string" ? `${form} VALUE` : form)))
        if (multiple) flags.push(`--${name} may be repeated`)
      }
    }
    await observing({ options }, () => commandOf(main)(...command.split(" "), "--no-such-flag").catch(() => null))
    addTo(surface, `flags of ${command}`, flags)
  }
  return surface
}

/** An event file loses its retired fields before a schema sees it. */
const asValidated = (value: unknown): unknown => (isObject(value) && value.tables ? inCurrentShape(value) : value)

/** Runs a line, and adds the choices of its flags and the formats of the JSON files that it reads. */
function runObserved(line: string, release: string, surface: Surface): Promise<Answer> {
  const files = line.split(" ").filter((word) => word.endsWith(".json") && pathOf(word, release) !== word)
  const values = files.map((name): [string, unknown] => [name, JSON.parse(readFileSync(pathOf(name, release), "utf8"))])
  let flags: string[] = []
  const heard: Parameters<typeof observing>[0] = {
    options: (all) => {
      flags = Object.keys(all)
    },
    schema: (schema, input) => {
      const [file] =
        values.find(([, value]) => [value, asValidated(value)].some((each) => isDeepStrictEqual(each, input))) ?? []
      if (file) addTo(surface, `format of ${file}`, fieldsOf(schema))
      // The first schema after the flags were read is theirs.
      else if (flags.length > 0) {
        const choices = fieldsOf(schema).filter((field) => flags.some((flag) => field.startsWith(`${flag}=`)))
        addTo(surface, `choices of ${commandIn(line)}`, choices)
      }
      flags = []
    },
  }
  return observing(heard, () => runLine(line, release))
}

/** Runs the lines. Returns what each answers, and the commands, flags, choices, file formats and headings that were seen. */
export async function commandSurface(
  lines: readonly string[],
  release: string,
): Promise<{ surface: Surface; answers: Record<string, Answer> }> {
  const surface = await flagSurface(lines)
  const answers: Record<string, Answer> = {}
  for (const line of lines) {
    const { headings = {}, ...answer } = await runObserved(line, release, surface)
    for (const [sheet, cells] of Object.entries(headings)) surface[`headings of ${line}, sheet ${sheet}`] = cells
    answers[line] = answer
  }
  return { surface, answers }
}
