#include "views/window/compare/compare_window.h"

#include <QBoxLayout>
#include <QFrame>
#include <QGridLayout>
#include <QPushButton>

namespace lightcone::window {

void CompareWindow::explain(const QString& mistake)
{
    tell(tr("The left run is correct. The right run makes this mistake: %1").arg(mistake));
}

void CompareWindow::tell(const QString& sentence)
{
    using theme::Space;
    auto* card = new QFrame(this);
    card->setProperty("kind", "lesson");
    card->setProperty("large", height() >= 1200);
    auto* grid = new QGridLayout(card);
    grid->setContentsMargins(Space::wide, Space::small, Space::wide, Space::small);
    grid->setHorizontalSpacing(Space::section);
    grid->setColumnStretch(0, 1);
    const auto place = [&](QLabel* label, const char* kind, int row) {
        label->setProperty("kind", kind);
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        grid->addWidget(label, row, 0);
    };
    auto* what = new QLabel(sentence, card);
    what->setObjectName("mistake");
    place(what, "lessonText", 0);
    // Here instead of in the right half, so that both pictures have the same size.
    if (auto* broken = m_sides[1]->findChild<QLabel*>("broken")) {
        broken->hide();
        m_verdict = new QLabel(broken->text(), card);
        m_verdict->setObjectName("verdict");
        // The pictures keep their size when it appears.
        auto policy = m_verdict->sizePolicy();
        policy.setRetainSizeWhenHidden(true);
        m_verdict->setSizePolicy(policy);
        place(m_verdict, "lessonWrong", 1);
    }
    auto* back = new QPushButton(tr("Back to the lesson"), card);
    back->setObjectName("back");
    back->setProperty("primary", true);
    connect(back, &QPushButton::clicked, this, &QWidget::close);
    grid->addWidget(back, 0, 1, Qt::AlignTop);
    auto* margin = new QHBoxLayout;
    margin->setContentsMargins(Space::wide, Space::small, Space::wide, Space::small);
    margin->addWidget(card);
    static_cast<QBoxLayout*>(layout())->insertLayout(layout()->count() - 1, margin);

    // A mistake that breaks no promise is played to the end, where its answers are seen.
    // Of a real run and its twin, the longer one sets the pace.
    const auto& paced =
        m_sides[m_sameKind || m_sides[1]->end() > m_sides[0]->end() ? 1 : 0]->trace();
    const auto broken = m_sameKind ? m_sides[1]->breach().at : EventId{};
    m_story.emplace(paced, EventId{}, broken ? broken : EventId(paced->size()));
    showCharts(false);
    setAlign(Align::Time);
    lookAt(storyEnd());
    for (auto* side : m_sides) {
        side->timeline().setLesson(true);
    }
    if (!m_theme.reducedMotion()) {
        play();
    }
}

} // namespace lightcone::window
