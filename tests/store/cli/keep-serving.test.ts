import { type ChildProcess, spawn } from "node:child_process"
import { once } from "node:events"
import { setTimeout as pause } from "node:timers/promises"
import { afterEach, expect, onTestFinished, test, vi } from "vitest"
import { type Keep, keepServing } from "@/lib/cli/keep-serving"
import { expectConsole } from "@/tests/support/quiet"

const patience = { waits: [10, 20], settled: 60_000, every: 20, silences: 2 }
const running: ChildProcess[] = []
afterEach(() => {
  for (const child of running.splice(0)) child.kill("SIGKILL")
})

/** Servers that run the given programs one after the other; the last program also for all further ones. */
function servers(programs: readonly string[], more: Partial<Keep> = {}) {
  let stop = (): void => undefined
  const signalled = new Promise<void>((resolve) => {
    stop = resolve
  })
  const keep: Keep = {
    start: () => {
      const program = programs[Math.min(running.length, programs.length - 1)] ?? ""
      const child = spawn(process.execPath, ["-e", program], { detached: true, stdio: ["ignore", "pipe", "ignore"] })
      running.push(child)
      return child
    },
    ready: async (child) => {
      const said = child.stdout ? once(child.stdout, "data").then(() => true) : false
      return Promise.race([said, once(child, "exit").then(() => false)])
    },
    answers: async () => true,
    onReady: async () => undefined,
    signalled,
    ...more,
  }
  return { done: keepServing(keep, patience), stop: () => stop() }
}

const LIVES = "console.log('up'); setInterval(() => {}, 1000)"
const until = async (fits: () => boolean): Promise<void> => {
  while (!fits()) await pause(10)
}
const complaints = (): string => vi.mocked(console.error).mock.calls.flat().join("\n")

test("a web server that was killed is started again, also when a start fails in between; a signal ends it", async () => {
  expectConsole(/starting it again in 0.0\d s|The web server is back/)
  const onReady = vi.fn(async () => undefined)
  const { done, stop } = servers([LIVES, "process.exit(3)", LIVES], { onReady })
  await until(() => onReady.mock.calls.length === 1)
  running[0]?.kill("SIGKILL")
  await until(() => complaints().includes("The web server is back"))
  expect(complaints()).toMatch(/stopped \(SIGKILL\); starting it again in 0.01 s/)
  expect(complaints()).toMatch(/stopped \(exit code 3\); starting it again in 0.02 s/)
  stop()
  await done
  expect(running.map(({ signalCode, exitCode }) => signalCode ?? exitCode)).toEqual(["SIGKILL", 3, "SIGTERM"])
  expect(onReady).toHaveBeenCalledTimes(1)
})

test("a restart that cannot spawn a process is retried, and sends no signal to the launcher's own group", async () => {
  expectConsole(/starting it again|The web server is back|ENOENT/)
  const kill = vi.spyOn(process, "kill").mockImplementation((pid, name) => {
    return running.find((child) => child.pid === -pid)?.kill(name as NodeJS.Signals) ?? true
  })
  onTestFinished(() => kill.mockRestore())
  const programs = [process.execPath, "/no/such/node", process.execPath]
  const { done, stop } = servers([], {
    start: () => {
      const child = spawn(programs.shift() ?? "", ["-e", LIVES], { stdio: "ignore" })
      if (child.pid) running.push(child)
      return child
    },
    ready: (child) => pause(0, child.pid !== undefined),
    onReady: async () => void running[0]?.kill("SIGKILL"),
  })
  await until(() => complaints().includes("The web server is back"))
  stop()
  await done
  expect(kill.mock.calls.map(([pid]) => -pid)).toEqual(running.map(({ pid }) => pid))
  expect(complaints()).toContain("spawn /no/such/node ENOENT")
})

test("a web server that does not start at all is given up in words", async () => {
  const { done } = servers(["process.exit(1)"])
  await expect(done).rejects.toThrow(/did not start/)
  expect(running).toHaveLength(1)
})

test("a web server that hangs is killed and started again", async () => {
  expectConsole(/stopped answering|starting it again|The web server is back/)
  const { done, stop } = servers([LIVES], { answers: async () => running.length > 1 })
  await until(() => complaints().includes("The web server is back"))
  expect(running[0]?.signalCode).toBe("SIGKILL")
  stop()
  await done
})
