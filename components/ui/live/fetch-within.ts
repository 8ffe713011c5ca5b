/** The status and the JSON of an answer. Rejects when it has not begun within `wait` milliseconds, or not ended in ten times that. */
export async function jsonWithin<T>(
  wait: number,
  address: string,
  body?: unknown,
): Promise<{ status: number; value: T }> {
  const end = new AbortController()
  const timers = [wait, 10 * wait].map((after) => setTimeout(() => end.abort(), after))
  try {
    const response = await fetch(address, {
      signal: end.signal,
      redirect: "manual",
      ...(body ? { method: "POST", body: JSON.stringify(body) } : {}),
    })
    clearTimeout(timers[0])
    // Whoever is signed out is led to the page for signing in.
    const status = response.type === "opaqueredirect" ? 401 : response.status
    return { status, value: JSON.parse((await response.text()) || "null") }
  } finally {
    timers.forEach(clearTimeout)
  }
}
