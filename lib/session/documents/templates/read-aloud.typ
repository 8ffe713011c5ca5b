#import "page.typ": *
#let draw(data) = [
#let head = data.head
#show: sheet.with(head, margin: (x: 14mm, top: 14mm, bottom: 18mm))
#title-block(head)
#v(3pt)
#let tick = box(width: 3mm, height: 3mm, stroke: 0.6pt + ink, baseline: 0.4mm)
#set par(leading: 0.4em)
// "12座", "Seat 12"
#let seat-width = if head.lang == "zh" { 9mm } else { 12mm }
#for row in data.rows {
  block(above: 9pt, below: 5pt, sticky: true, width: 100%, stroke: (bottom: 0.6pt + ink), inset: (bottom: 2.5pt), {
    text(weight: "bold", size: 12pt, row.title)
    h(6pt)
    text(size: 9pt, fill: soft, row.count)
  })
  grid(
    columns: (1fr,) * 4,
    column-gutter: 3mm,
    row-gutter: 6pt,
    ..row.lines.map(line => grid(
      columns: (3mm, seat-width, 1fr),
      column-gutter: 1.4mm,
      tick,
      text(size: 9pt, fill: soft, number-width: "tabular", line.seat),
      text(size: 11pt, person(line.name)),
    )),
  )
}
#v(10pt)
#text(size: 10pt, data.sign)
]
