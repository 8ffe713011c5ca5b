import type { TaskRecord } from "../schema"

type Node = { readonly id: string; readonly afterIds: readonly string[] }

/** Tasks that wait for each other in a circle, in its order; none when there is no circle. */
export function circleAmong<T extends Node>(tasks: readonly T[]): T[] {
  const byId = new Map(tasks.map((task) => [task.id, task]))
  const cleared = new Set<T>()
  const trail: T[] = []
  const leadsBack = (task: T | undefined): boolean => {
    if (!task || cleared.has(task)) return false
    const seen = trail.indexOf(task)
    if (seen >= 0) {
      trail.splice(0, seen)
      return true
    }
    trail.push(task)
    if (task.afterIds.some((id) => leadsBack(byId.get(id)))) return true
    cleared.add(task)
    trail.pop()
    return false
  }
  return tasks.some(leadsBack) ? trail : []
}

/**
 * 关键路径 towards one of `ends`, first task first. From each task it goes back to the predecessor that is due last, because
 * that one leaves the least time. Of all such chains it is the one with most unfinished tasks.
 */
export function criticalPath<T extends Node & Pick<TaskRecord, "dueAt" | "status">>(
  tasks: readonly T[],
  ends: readonly T[],
): T[] {
  const byId = new Map(tasks.map((task) => [task.id, task]))
  const driver = ({ afterIds }: T): T | undefined =>
    afterIds
      .flatMap((id) => byId.get(id) ?? [])
      .sort(
        (a, b) =>
          Number(a.status === "DONE") - Number(b.status === "DONE") || (b.dueAt ?? "").localeCompare(a.dueAt ?? ""),
      )[0]
  const chainTo = (end: T): T[] => {
    const chain = new Set<T>()
    for (let task: T | undefined = end; task && !chain.has(task); task = driver(task)) chain.add(task)
    return [...chain].reverse()
  }
  const unfinished = (chain: readonly T[]): number => chain.filter(({ status }) => status !== "DONE").length
  return (
    ends
      .map(chainTo)
      .filter((chain) => chain.length > 1)
      .sort((a, b) => unfinished(b) - unfinished(a))[0] ?? []
  )
}

/** The first task of a file that waits for itself. */
export function taskFaults({ Task: tasks }: { Task: readonly Node[] }): Record<string, number> {
  const [inCircle] = circleAmong(tasks)
  return { "Task.#.afterIds": inCircle ? tasks.indexOf(inCircle) : -1 }
}
