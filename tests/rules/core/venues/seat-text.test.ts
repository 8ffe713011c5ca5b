import { expect, test } from "vitest"
import { nameLines, visualLength } from "@/components/seating/seat-map/name-lines"
import { seatPaint } from "@/components/seating/seat-map/palette"
import { GROUP_LOOKS, groupColour } from "@/lib/core/venues/rules/group-colours"

test.each([
  ["王伟", ["王伟"]],
  ["李建国", ["李建国"]],
  ["欧阳建国", ["欧阳", "建国"]],
  ["买买提·吐尔逊", ["买买提·", "吐尔逊"]],
  ["王伟（城关）", ["王伟", "（城关）"]],
  ["Anna Müller", ["Anna ", "Müller"]],
  ["𠮷田太郎", ["𠮷田", "太郎"]],
])("the name %s stands on a seat as %j", (name, lines) => {
  expect(nameLines(name)).toEqual(lines)
})

test("a line of a name with four or five characters is no wider than a seat", () => {
  for (const name of ["司马相如", "诸葛孔明先"])
    for (const line of nameLines(name)) expect(visualLength(line)).toBeLessThan(3.1)
})

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => {
    const part = Number.parseInt(colour.slice(at, at + 2), 16) / 255
    return part <= 0.03928 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
  })
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}
const contrast = (a: string, b: string): number => {
  const [dark = 0, light = 0] = [luminance(a), luminance(b)].sort((x, y) => x - y)
  return (light + 0.05) / (dark + 0.05)
}

test("numbers and names on seats can be read on every colour", () => {
  const looks = [undefined, null].map((index) => seatPaint("", index))
  const groups = Array.from({ length: GROUP_LOOKS }, (_, index) => groupColour(index))
  for (const { fill, ink } of [...looks, ...groups])
    expect(contrast(fill, ink), `${ink} on ${fill}`).toBeGreaterThan(4.5)
  expect(groups.length).toBe(45)
})
