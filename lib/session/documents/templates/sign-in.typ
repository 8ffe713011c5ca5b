#import "page.typ": *
#let draw(data) = [
#let head = data.head
#let mm(n) = n * 1mm
#show: sheet.with(head, flipped: data.flipped, margin: (x: 14mm, top: 12mm, bottom: 17mm))
#set par(leading: 0.4em)
#let line = 0.5pt + rgb("#7d766a")
// A row is as high as a signature needs; a long post makes it higher.
#let heights = (9mm, 8.7mm, 8.4mm, 8.1mm, 9.6mm, 10.2mm, 10.8mm, 11.4mm)
#let inset = 1.5pt
// What may take several lines keeps clear of the lines of the table.
#let clear(body) = pad(y: 2pt, body)
#let cell-of(row, kind, height) = {
  if kind == "number" { str(row.number) }
  else if kind == "name" { clear(text(size: row.nameSize * 1pt, person(row.name))) }
  else if kind == "duty" { text(size: 9pt, row.duty) }
  else if kind == "post" { clear(text(size: row.postSize * 1pt, row.post)) }
  else if kind == "seat" { text(size: 9.5pt, row.seatLines.join(linebreak())) }
  else if kind == "remark" { clear(text(size: 8.5pt, row.remarkParts.map(box).join())) }
  else { box(width: 0pt, height: height) }
}
#let table-of(part, rows, height) = {
  let count = data.columns.len()
  table(
    columns: data.widths.map(mm),
    inset: (x: 3pt, y: inset),
    stroke: (x, y) => if y > 0 { line },
    align: (x, y) => (if y == 1 or data.columns.at(x).kind in ("number", "time") { center } else { left }) + horizon,
    fill: (x, y) => if y == 1 { rgb("#f3efe7") },
    // Both lines stand on every page of the delegation.
    table.header(
      table.cell(colspan: count, align: left, inset: (x: 0pt, y: 4pt), grid(
        columns: (1fr, auto),
        text(weight: "bold", size: 13pt, part.title),
        align(right + bottom, text(size: 9.5pt, data.lines.join(wide-space(head)))),
      )),
      ..data.columns.map(column => box(height: 6mm, align(horizon, text(size: 9pt, weight: "bold", column.title)))),
    ),
    ..rows.map(row => data.columns.map(column => cell-of(row, column.kind, height))).flatten(),
    table.cell(colspan: count, stroke: none, align: left + horizon, inset: (x: 0pt, y: 6pt), text(size: 10pt, part.total)),
  )
}
#let title = title-block(head) + v(-2pt)
// Whether the last page has some people on it, not just one or the line with the total.
#let ends-well(count, row, total, first, next) = {
  let (left, room) = (count, first)
  while left * row + total > room {
    left -= calc.min(left, calc.floor(room / row))
    room = next
  }
  left == count or left > 3
}
#for (i, part) in data.sheets.enumerate() {
  if i > 0 { pagebreak() }
  layout(page => {
    let tall(body) = measure(block(width: page.width, body)).height
    let total = tall(text(size: 10pt, part.total)) + 12pt
    let bare = table-of(part, (), 0pt)
    let (first, next) = (title + bare, bare).map(body => page.height - tall(body) + total)
    let fits(height) = ends-well(part.rows.len(), height + 2 * inset, total, first, next)
    let height = heights.find(fits)
    title + table-of(part, part.rows, if height == none { heights.first() } else { height })
  })
}
]
