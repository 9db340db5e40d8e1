// A report: what it is about, a comment, then each part with its numbers and perhaps a list.
#import "page.typ": content, page-of-ours, prose
#show: page-of-ours
#set page(header: align(right, text(9pt, content.draft)))
#let beside(words) = if words != "" [\ #text(8pt, luma(70), words)]

#text(weight: "bold", content.sender)

= #sys.inputs.title
#content.period
#if content.draft != "" [\ #strong(content.draft)]

#prose(content.at("text", default: ()))
#for paragraph in content.comment [
  #paragraph

]
#for part in content.parts [
  == #part.heading
  #if part.numbers.len() > 0 {
    // A long value, such as all who were elected, would leave no room for the names.
    let long = part.numbers.any(number => number.value.clusters().len() > 65)
    table(
      columns: (1fr, if long { 1fr } else { auto }),
      table.header(..content.columns.map(strong)),
      ..part.numbers.map(number => (
        [#number.name#beside(number.at("means", default: ""))],
        [#number.value#beside(number.at("covers", default: ""))],
      )).flatten(),
    )
  }
  #if "columns" in part {
    let columns = part.columns
    set text(8pt)
    set table(inset: (x: 3pt, y: 5pt))
    // A list of many columns reaches into the margins.
    pad(x: if columns.len() > 6 { -12mm } else { 0mm }, table(
      columns: columns.map(each => if each.width == 0 { auto } else { each.width * 1fr }),
      table.header(..columns.map(each => strong(each.heading))),
      ..array.zip(..columns.map(each => each.cells)).flatten(),
    ))
  }
]
== #content.method
#list(..content.gaps)
