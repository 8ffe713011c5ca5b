#import "page.typ": *
#let draw(data) = [
#let head = data.head
#show: sheet.with(head, margin: (x: 14mm, top: 14mm, bottom: 18mm))
#title-block(head)
#v(2pt)
#let tick = box(width: 3.4mm, height: 3.4mm, stroke: 0.6pt + ink)
#for line in data.lines {
  block(above: 7pt, below: 0pt, grid(
    columns: (28mm, 1fr),
    text(size: 10pt, fill: soft, line.title),
    stack(spacing: 5pt, ..line.texts.map(words => text(size: 11pt, words))),
  ))
}
#for part in data.meetings {
  v(10pt)
  block(breakable: true, table(
    columns: (9mm, 46mm, 42mm, 1fr),
    inset: (x: 4pt, y: 6pt),
    stroke: (x, y) => (bottom: if y == 0 { 0.8pt + ink } else { hair }),
    align: (x, y) => (if x == 0 and y > 0 { center } else { left }) + horizon,
    table.header(table.cell(colspan: 4, text(size: 12pt, weight: "bold", part.title) + h(6pt) + text(size: 9.5pt, fill: soft, part.when))),
    ..part.rows.map(row => (tick, text(size: 11pt, row.seat), text(size: 12pt, weight: "bold", person(row.name)), text(size: 9.5pt, row.what))).flatten(),
  ))
}
]
