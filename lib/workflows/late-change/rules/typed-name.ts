/** The lines of a preview with the substitute's typed name in place of `unnamed`, under which they were worked out. */
export function withTypedName<Lines extends object>(lines: Lines, unnamed: string, typed: string): Lines {
  const name = typed.trim()
  if (name === "") return lines
  const named = (_: string, value: unknown): unknown =>
    typeof value === "string" ? value.replaceAll(unnamed, () => name) : value
  return JSON.parse(JSON.stringify(lines, named))
}
