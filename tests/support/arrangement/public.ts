import path from "node:path"
import { readProblem } from "@/lib/cli/arrange/problem-file"
import type { Problem } from "@/lib/schedule/arrangement/schema"

/** A published instance of the meeting scheduling problem (tests/data). */
export const publicProblem = (name: string): Problem =>
  readProblem(path.join(import.meta.dirname, "../../data/optaplanner", `${name}.json`), "en").problem
