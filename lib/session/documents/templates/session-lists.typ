#import "page.typ": *
#let draw(data) = [
#show: sheet.with(data.head, margin: (x: 16mm, top: 14mm, bottom: 19mm))
#set par(leading: 0.45em)
#for (number, list) in data.lists.enumerate() {
  if number > 0 { pagebreak() }
  let is-signed = list.blankLines > 0
  let small(words) = text(size: 8.5pt, fill: soft, words)
  let columns = (
    if not is-signed { (width: 7mm, title: "", cell: (at, row) => square(size: 3.2mm, stroke: 0.5pt + ink)) },
    (width: 10mm, title: "", cell: (at, row) => small(str(at + 1))),
    (width: if is-signed { 50mm } else { 56mm }, title: data.columns.name, cell: (at, row) => text(size: 10.5pt, person(row.name))),
    (width: 1fr, title: data.columns.post, cell: (at, row) => text(size: 9pt, row.post)),
    if is-signed { (width: 42mm, title: data.columns.signature, cell: (at, row) => box(height: 5.8mm)) },
    (width: if is-signed { 22mm } else { 32mm }, title: data.columns.remark, cell: (at, row) => text(size: 9pt, row.remark)),
  ).filter(column => column != none)
  let rows = list.rows + ((name: "", post: "", remark: ""),) * list.blankLines
  table(
    columns: columns.map(column => column.width),
    inset: (x: 3pt, y: 5pt),
    align: left + horizon,
    stroke: (x, y) => (bottom: if y == 1 { 1pt + ink } else if y > 1 { hair }),
    // The session is named on every page of its list.
    table.header(
      table.cell(colspan: columns.len(), inset: (x: 0pt, bottom: 8pt), stack(
        spacing: 8pt,
        text(size: 16pt, weight: "bold", list.title),
        list.lines.map(box).join(wide-space(data.head)),
      )),
      ..columns.map(column => small(column.title)),
    ),
    ..rows.enumerate().map(((at, row)) => columns.map(column => (column.cell)(at, row))).flatten(),
  )
}
]
