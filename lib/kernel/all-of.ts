/** `Promise.all` for values that have names. */
export async function allOf<T extends object>(named: T): Promise<{ [Name in keyof T]: Awaited<T[Name]> }> {
  const values = await Promise.all(Object.values(named))
  return Object.fromEntries(Object.keys(named).map((name, at) => [name, values[at]])) as {
    [Name in keyof T]: Awaited<T[Name]>
  }
}
