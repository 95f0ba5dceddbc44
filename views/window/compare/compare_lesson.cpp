#include "views/window/compare/compare_window.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QFrame>
#include <QGridLayout>
#include <QPushButton>

namespace lightcone::window {

void CompareWindow::explain(const QString& mistake)
{
    using theme::Space;
    auto* card = new QFrame(this);
    card->setProperty("kind", "lesson");
    card->setProperty("large", height() >= 1200);
    auto* grid = new QGridLayout(card);
    grid->setContentsMargins(Space::section, Space::wide, Space::section, Space::wide);
    grid->setHorizontalSpacing(Space::section);
    grid->setColumnStretch(0, 1);
    const auto place = [&](QLabel* label, const char* kind, int row) {
        label->setProperty("kind", kind);
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        grid->addWidget(label, row, 0);
    };
    auto* what = new QLabel(
        tr("The left run is correct. The right run makes this mistake: %1").arg(mistake), card);
    what->setObjectName("mistake");
    place(what, "lessonText", 0);
    // Here instead of in the right half, so that both pictures have the same size.
    if (auto* broken = m_sides[1]->findChild<QLabel*>("broken")) {
        broken->hide();
        place(new QLabel(broken->text(), card), "lessonWrong", 1);
    }
    place(new QLabel(tr("Drag the slider, or press ← and →, to see how it came to this."), card),
          "lessonQuestion", 2);
    auto* back = new QPushButton(tr("Back to the lesson"), card);
    back->setObjectName("back");
    back->setProperty("primary", true);
    connect(back, &QPushButton::clicked, this, &QWidget::close);
    grid->addWidget(back, 0, 1, Qt::AlignTop);
    auto* numbers = new QCheckBox(tr("Show the charts"), card);
    const auto showNumbers = [this](bool shown) {
        for (auto* widget :
             std::initializer_list<QWidget*>{m_charts, m_chartHint, m_log, m_divergences}) {
            widget->setVisible(shown);
        }
        for (auto* each : m_sides) {
            each->setTilesVisible(shown);
        }
    };
    connect(numbers, &QCheckBox::toggled, this, showNumbers);
    showNumbers(false);
    grid->addWidget(numbers, 2, 1);
    auto* margin = new QHBoxLayout;
    margin->setContentsMargins(Space::wide, Space::small, Space::wide, Space::small);
    margin->addWidget(card);
    static_cast<QBoxLayout*>(layout())->insertLayout(layout()->count() - 1, margin);
}

} // namespace lightcone::window
