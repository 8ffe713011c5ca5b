import { addTo, type Surface } from "./compare"
import { jsonFieldsOf } from "./contents"

const TOKEN = "token create 脚本 --user admin"

/** What is run on the database of a release when it is recorded. These lines print secrets, so only their form is held. */
export const DATABASE_LINES: readonly string[] = [
  TOKEN,
  `${TOKEN} --write --private --days 30 --json`,
  `${TOKEN} --areas directory,rooms,meetings,attendance,tasks,cars,followUp,webhooks --json`,
  `${TOKEN} --areas no-such-area`,
  "token create 脚本 --user nobody",
  "token create",
]

type Huiwu = (...words: string[]) => Promise<{ code: number; out: string }>

/** For each line its exit code, and the fields of its JSON or the number of words that it prints. */
export async function databaseSurface(lines: readonly string[], huiwu: Huiwu): Promise<Surface> {
  const surface: Surface = {}
  for (const line of lines) {
    const { code, out } = await huiwu(...line.split(" "))
    const isJson = line.includes("--json") && out !== ""
    const printed = isJson ? jsonFieldsOf(JSON.parse(out)) : [`words printed: ${out.match(/\S+/g)?.length ?? 0}`]
    addTo(surface, line, [`exit code ${code}`, ...printed])
  }
  return surface
}
