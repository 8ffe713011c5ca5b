import { expect, test } from "vitest"
import { fairTurns } from "@/lib/platform/aside/fair-turns"
import { Undone } from "@/lib/platform/aside/undone"

/** Tasks that end when told to, and the order in which they began. */
function tasks() {
  const begun: string[] = []
  const ends = new Map<string, () => void>()
  const task = (name: string) => (): Promise<string> => {
    begun.push(name)
    return new Promise((resolve) => ends.set(name, () => resolve(name)))
  }
  const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
  const end = (name: string): Promise<void> => {
    ends.get(name)?.()
    return settled()
  }
  return { begun, task, end, settled }
}

test("a hundred tasks of one user never hold up another's first", async () => {
  const { begun, task, end, settled } = tasks()
  const run = fairTurns({ atOnce: 2, each: 1, waiting: 100 })
  const all = Array.from({ length: 100 }, (_, n) => run("li", task(`li ${n}`)))
  await settled()
  expect(begun).toEqual(["li 0"])
  void run("wang", task("wang 0"))
  await settled()
  expect(begun).toEqual(["li 0", "wang 0"])
  void run("zhao", task("zhao 0"))
  await end("li 0")
  expect(begun).toEqual(["li 0", "wang 0", "zhao 0"])
  await end("wang 0")
  expect(begun.at(-1)).toBe("li 1")
  expect(await all[0]).toBe("li 0")
})

test("what waits for one user is limited, for others it is not", async () => {
  const { begun, task, settled } = tasks()
  const run = fairTurns({ atOnce: 2, each: 1, waiting: 2 })
  for (const name of ["1", "2", "3"]) void run("li", task(name))
  await expect(run("li", task("4"))).rejects.toThrow("too_much_waiting")
  void run("wang", task("5"))
  await settled()
  expect(begun).toEqual(["1", "5"])
})

test("who has left gives up the turn, and a failed task frees its place", async () => {
  const { begun, task, end } = tasks()
  const run = fairTurns({ atOnce: 1, each: 1, waiting: 5 })
  void run("li", task("1"))
  const left = new AbortController()
  const second = run("li", task("2"), left.signal)
  const broken = expect(run("wang", () => Promise.reject(new Error("broken")))).rejects.toThrow("broken")
  const last = run("zhao", task("3"))
  left.abort()
  await expect(second).rejects.toThrow("took_too_long")
  await end("1")
  await broken
  await end("3")
  expect(await last).toBe("3")
  expect(begun).toEqual(["1", "3"])
  await expect(run("li", task("4"), left.signal)).rejects.toThrow("took_too_long")
})

test("work that was not done is recognised when the queue belongs to another bundle", async () => {
  const other = await import("@/lib/platform/aside/undone?another-bundle")
  expect(other.Undone).not.toBe(Undone)
  expect(new other.Undone({ code: "too_much_waiting" }) instanceof Undone).toBe(true)
  expect(new Error("too_much_waiting") instanceof Undone).toBe(false)
})
