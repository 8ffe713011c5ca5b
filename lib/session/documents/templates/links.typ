#import "page.typ": *
#let draw(data) = [
#let head = data.head
// Slips of 91 × 29 mm to cut apart, two beside each other. Each delegation begins on a page of its own: its liaison gets them.
#show: sheet.with(head, margin: (x: 14mm, top: 12mm, bottom: 17mm))
#let slip(person) = box(width: 91mm, height: 29mm, stroke: (dash: "dashed", thickness: 0.4pt, paint: rgb("#a8a193")), inset: 3.5mm, grid(
  columns: (22mm, 1fr),
  column-gutter: 4mm,
  image(bytes(person.qr), format: "svg", width: 22mm, height: 22mm),
  stack(
    spacing: 2.4mm,
    text(weight: "bold", size: person.nameSize * 1pt, of-name(person.name)) + if person.duty != "" { h(5pt) + text(size: 9pt, person.duty) },
    text(size: 8.5pt, data.event),
    text(size: 8pt, fill: soft, data.hint),
  ),
))
#for (i, group) in data.groups.enumerate() {
  if i > 0 { pagebreak() }
  table(
    columns: (91mm, 91mm),
    stroke: none,
    inset: 0pt,
    table.header(table.cell(colspan: 2, inset: (bottom: 3mm), text(weight: "bold", size: 13pt, group.title))),
    ..group.people.map(slip),
  )
}
]
