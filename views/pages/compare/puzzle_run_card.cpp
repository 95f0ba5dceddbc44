#include "views/pages/compare/puzzle_run_card.h"

#include "engine/session/sources/recorded/recorded_source.h"
#include "views/common/run/staged_run.h"
#include "views/common/theme/text.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/topology/topology.h"

#include <QLabel>
#include <QVBoxLayout>

namespace lightcone::pages::compare {

PuzzleRunCard::PuzzleRunCard(const common::theme::Theme& theme, const QString& name,
                             const session::Recording& recording,
                             scenario::parser::StageDirector::Translate translate, QWidget* parent)
    : CompareCard(theme, name, {}, parent)
    , m_headline(new QLabel(this))
    , m_details(new QLabel(this))
    , m_timeline(new panels::timeline::Canvas(theme, m_run.cursor(), m_run, this))
{
    using common::theme::Space;
    auto* nodes = new panels::topology::Topology(theme, m_run.cursor(), m_run, this);
    m_run.cursor().setFollowsEnd(false);
    // The session gets no protocols, because this run never needs to continue.
    m_run.open(session::recordedSession(recording, scenario::parser::Protocols{}));
    m_run.staged().setTranslate(std::move(translate));
    m_run.staged().setNarrating(true, true);
    nodes->setAccessibleName(name);
    m_timeline->setAccessibleName(name);
    m_timeline->setLesson(true);
    m_timeline->showMessages();
    m_timeline->chooseSteps(true);

    auto* outcome = new QWidget(this);
    auto* texts = new QVBoxLayout(outcome);
    texts->setContentsMargins(Space::medium, 0, Space::medium, 0);
    texts->setSpacing(2);
    m_headline->setProperty("kind", "present");
    m_details->setProperty("kind", "muted");
    for (auto* label : {m_headline, m_details}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setMinimumWidth(1);
        label->setAlignment(Qt::AlignTop);
        texts->addWidget(label, label == m_details ? 1 : 0);
    }
    // A fixed height keeps the pictures of both runs level.
    outcome->setFixedHeight(4 * fontMetrics().lineSpacing() + Space::small);

    auto* rows = new QVBoxLayout;
    rows->setSpacing(Space::tight);
    rows->addWidget(outcome);
    for (auto* picture : std::initializer_list<QWidget*>{nodes, m_timeline}) {
        picture->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        picture->setMinimumSize(1, 1);
        rows->addWidget(picture, 1);
    }
    bodyLayout().addLayout(rows);
}

void PuzzleRunCard::showMoment(EventId event, const std::vector<std::string>& outcome)
{
    QStringList lines;
    std::ranges::transform(outcome, std::back_inserter(lines), q);
    m_headline->setText(lines.value(0));
    m_details->setText(lines.mid(1).join(u'\n'));
    m_details->setToolTip(plainTooltip(m_details->text()));
    m_run.cursor().setEvent(event, m_run.timeOf(event));
    m_timeline->showStepsAround(event);
}

} // namespace lightcone::pages::compare
