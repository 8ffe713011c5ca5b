import { execFileSync } from "node:child_process"
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { systemFolders } from "@/lib/platform/postgres/system"
import type { BenchLine } from "../bench/line"
import { isInstalled } from "../support/installed"
import { runSuite } from "./suite"

const AHEAD = "+400d"

/**
 * libfaketime gives the true time to a signal handler that interrupts its `epoll_wait`. PostgreSQL's timeouts would then never be due,
 * and no deadlock found. This one is loaded before it.
 */
const PLAIN_WAIT = `#include <sys/syscall.h>
#include <unistd.h>
int epoll_wait(int fd, void *events, int most, int ms) { return syscall(SYS_epoll_pwait, fd, events, most, ms, 0L, 8L); }`

/** Runs `npm run test:all` with the date 400 days ahead, in Node.js, Chromium and PostgreSQL. */
export async function drill(): Promise<BenchLine[]> {
  const [bin] = systemFolders()
  if (!bin || !["faketime", "gcc"].every(isInstalled))
    throw new Error("this needs: apt-get install faketime postgresql gcc")
  const LD_PRELOAD = execFileSync("faketime", ["-f", AHEAD, "printenv", "LD_PRELOAD"], { encoding: "utf8" }).trim()
  // The "monotonic fix" makes every timed wait of a thread spin.
  const shifted = { LD_PRELOAD, FAKETIME: AHEAD, FAKETIME_DONT_FAKE_MONOTONIC: "1", FAKETIME_FORCE_MONOTONIC_FIX: "0" }
  // The product starts PostgreSQL with a clean environment, so it is given wrappers.
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-future-"))
  chmodSync(folder, 0o755)
  mkdirSync(path.join(folder, "bin"))
  symlinkSync(path.join(bin, "pg_config"), path.join(folder, "bin/pg_config"))
  const plainWait = path.join(folder, "plain-wait.so")
  execFileSync("gcc", ["-shared", "-fPIC", "-x", "c", "-o", plainWait, "-"], { input: PLAIN_WAIT })
  const settings = Object.entries({ ...shifted, LD_PRELOAD: `${plainWait}:${LD_PRELOAD}` }).map(
    ([name, value]) => `${name}='${value}'`,
  )
  for (const program of ["initdb", "postgres"])
    writeFileSync(
      path.join(folder, "bin", program),
      `#!/bin/sh\n${settings.join(" ")} exec '${bin}/${program}' "$@"\n`,
      { mode: 0o755 },
    )
  try {
    return await runSuite("all", { ...shifted, HUIWU_POSTGRES: folder })
  } finally {
    rmSync(folder, { recursive: true })
  }
}
