import { fork } from "node:child_process"
import path from "node:path"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { productRoot } from "@/lib/platform/root"
import { ALLOCATOR, heapOptions } from "./server-memory"

/**
 * Calls a function in a process of its own, which ends afterwards. The launcher runs for months and cannot unload a module, so whatever
 * needs the stores is done in this way. `module`: from the product's root, without its ending, as a plain string, because
 * bin/compile.mjs finds it by that. Plain data goes in and comes out.
 */
export function runApart<Result>(
  module: string,
  name: string,
  input: unknown[],
  signal?: AbortSignal,
): Promise<Result> {
  const child = fork(path.join(productRoot(), "lib/cli/apart-process.mjs"), {
    execArgv: [...heapOptions()],
    env: { ...ALLOCATOR, ...process.env },
    signal,
  })
  child.send({ module, name, input })
  return new Promise((resolve, reject) => {
    let answer: { value: Result } | undefined
    child.once("message", (message: { value: Result }) => {
      answer = message
    })
    child.once("error", reject)
    child.once("close", () =>
      answer
        ? resolve(answer.value)
        : reject(new LauncherError("未能启动，原因见上。", "The start failed; see the reason above.")),
    )
  })
}
