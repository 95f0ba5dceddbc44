#include "views/panels/stepping/two_columns.h"

#include "views/panels/stepping/choice_row.h"

#include <QBoxLayout>

#include <span>

namespace lightcone::panels::stepping {

QWidget* arrangeInTwoColumns(const std::vector<QWidget*>& lines, QWidget* parent)
{
    const auto middle = (lines.size() + 1) / 2;
    auto split = middle;
    for (const auto place : {middle + 1, middle - 1, middle}) {
        if (place > 0 && place < lines.size()
            && qobject_cast<ChoiceRow*>(lines[place]) == nullptr) {
            split = place;
        }
    }
    auto* both = new QWidget(parent);
    auto* columns = new QHBoxLayout(both);
    columns->setContentsMargins(0, 0, 0, 0);
    columns->setSpacing(0);
    for (const auto part : {std::span(lines).first(split), std::span(lines).subspan(split)}) {
        auto* column = new QVBoxLayout;
        columns->addLayout(column, 1);
        for (auto* line : part) {
            column->addWidget(line);
            line->show();
        }
        column->addStretch(1);
    }
    return both;
}

} // namespace lightcone::panels::stepping
