// Loaded first into the processes of a test run, where no processor is idle and most processes are short.
import { setFlagsFromString } from "node:v8"

// Optimising all of Prisma's query compiler takes longer than it saves.
setFlagsFromString("--wasm-tiering-budget=200000000")
