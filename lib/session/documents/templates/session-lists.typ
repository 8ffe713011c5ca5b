#import "page.typ": *
#let draw(data) = [
#show: sheet.with(data.head, margin: (x: 16mm, top: 14mm, bottom: 19mm))
#set par(leading: 0.45em)
#for (number, list) in data.lists.enumerate() {
  if number > 0 { pagebreak() }
  table(
    columns: (7mm, 10mm, 56mm, 1fr, 32mm),
    inset: (x: 3pt, y: 5pt),
    align: left + horizon,
    stroke: (x, y) => (bottom: if y == 1 { 1pt + ink } else if y > 1 { hair }),
    // The session is named on every page of its list.
    table.header(
      table.cell(colspan: 5, inset: (x: 0pt, bottom: 8pt), stack(
        spacing: 8pt,
        text(size: 16pt, weight: "bold", list.title),
        list.lines.map(box).join(wide-space(data.head)),
      )),
      ..("", "", data.columns.name, data.columns.post, data.columns.remark).map(word => text(size: 8.5pt, fill: soft, word)),
    ),
    ..list.rows.enumerate().map(((at, row)) => (
      square(size: 3.2mm, stroke: 0.5pt + ink),
      text(size: 8.5pt, fill: soft, str(at + 1)),
      text(size: 10.5pt, person(row.name)),
      text(size: 9pt, row.post),
      text(size: 9pt, row.remark),
    )).flatten(),
  )
}
]
