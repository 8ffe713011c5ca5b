#import "page.typ": *
#let draw(data) = [
#let head = data.head
#show: sheet.with(head, margin: (x: 14mm, top: 14mm, bottom: 18mm))
#title-block(head)
#v(3pt)
#let tick = box(width: 3.4mm, height: 3.4mm, stroke: 0.6pt + ink)
#table(
  columns: (10mm, 9mm, 46mm, 42mm, 1fr),
  inset: (x: 4pt, y: 6pt),
  stroke: (x, y) => (bottom: if y == 0 { 0.8pt + ink } else { hair }),
  align: (x, y) => (if x in (0, 1) { center } else { left }) + horizon,
  table.header(..(data.columns.number, "", data.columns.seat, data.columns.name, data.columns.what).map(word => text(size: 9pt, fill: soft, word))),
  ..data
    .rows
    .map(row => (
      text(number-width: "tabular", str(row.number)),
      tick,
      text(size: 11pt, row.seat),
      text(size: 12pt, weight: "bold", person(row.name)),
      text(size: 9.5pt, row.what),
    ))
    .flatten(),
)
#v(4pt)
#text(size: 10pt, data.total)
]
