/** A short mark for each dish: its first letter, with a second one if another dish begins alike. Courses ("Soup + Beef") get one each. */
export function mealMarks(dishes: Iterable<string>): Map<string, string> {
  const all = [...new Set(dishes)].sort()
  const courses = [...new Set(all.flatMap(coursesOf))].sort()
  const markOf = new Map<string, string>()
  const taken = new Set<string>()
  for (const course of courses) {
    const [first = "?", ...rest] = lettersOf(course)
    const rivals = courses.filter((other) => other !== course && lettersOf(other)[0] === first)
    const shared = new Set(rivals.flatMap(lettersOf))
    const telling = [...rest.filter((letter) => !shared.has(letter)), ...rest.slice(1), ...rest]
    const choices = rivals.length === 0 ? [first] : telling.map((letter) => first + letter.toLowerCase())
    const mark = choices.find((choice) => !taken.has(choice)) ?? `${first}${taken.size + 1}`
    markOf.set(course, mark)
    taken.add(mark)
  }
  return new Map(
    all.map((dish) => [
      dish,
      coursesOf(dish)
        .map((course) => markOf.get(course))
        .join("+"),
    ]),
  )
}

const coursesOf = (dish: string): string[] => dish.split(" + ")
const lettersOf = (text: string): string[] => text.toUpperCase().match(/[\p{L}\p{N}]/gu) ?? []
