import { spawnSync } from "node:child_process"

/** Whether this machine has a program that only some tests need. */
export const isInstalled = (program: string): boolean => !spawnSync(program, ["--help"]).error
