#include "views/pages/compare/puzzle_run_card.h"

#include "engine/render/algorithm/rule_template.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "views/common/run/staged_run.h"
#include "views/common/theme/text.h"
#include "views/panels/timeline/canvas.h"

#include <QBoxLayout>
#include <QLabel>

namespace lightcone::pages::compare {

PuzzleRunCard::PuzzleRunCard(const common::theme::Theme& theme, const QString& name,
                             const session::Recording& recording,
                             scenario::parser::StageDirector::Translate translate, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_headline(new QLabel(this))
    , m_details(new QLabel(this))
    , m_gauges(new QLabel(this))
    , m_timeline(new panels::timeline::Canvas(theme, m_run.cursor(), m_run, this))
{
    using common::theme::Space;
    constexpr int textWidth = 250;
    setProperty("kind", "sheet");
    m_run.cursor().setFollowsEnd(false);
    // The session gets no protocols, because this run never needs to continue.
    m_run.open(session::recordedSession(recording, scenario::parser::Protocols{}));
    m_run.staged().setTranslate(std::move(translate));
    m_run.staged().setNarrating(true, true);
    m_timeline->setAccessibleName(name);
    m_timeline->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_timeline->setLesson(true);
    m_timeline->showMessages();
    m_timeline->chooseSteps(true);

    auto* title = new QLabel(name, this);
    title->setProperty("kind", "title");
    m_headline->setProperty("kind", "present");
    m_details->setProperty("kind", "muted");
    m_details->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    auto* texts = new QVBoxLayout;
    texts->setContentsMargins(0, Space::tight, 0, Space::tight);
    texts->setSpacing(Space::tight);
    for (auto* label : {title, m_headline, m_details, m_gauges}) {
        label->setTextFormat(label == m_gauges ? Qt::RichText : Qt::PlainText);
        label->setWordWrap(true);
        label->setFixedWidth(textWidth);
        label->setAlignment(Qt::AlignTop);
        texts->addWidget(label, label == m_details ? 1 : 0);
    }
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Space::wide, Space::small, Space::small, Space::small);
    row->setSpacing(Space::small);
    row->addLayout(texts);
    row->addWidget(m_timeline, 1);
    connect(&m_run, &common::run::RunView::stateChanged, this, &PuzzleRunCard::showGauges);
    connect(&theme, &common::theme::Theme::changed, this, &PuzzleRunCard::showGauges);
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

void PuzzleRunCard::showGauges()
{
    using render::ColorRole;
    QStringList items;
    for (const auto& gauge : m_run.staged().gauges()) {
        const auto node = gauge.node
            ? render::displayNameOf(m_run.trace()->about(), gauge.node, m_run.vocabulary()) + ": "
            : std::string();
        const bool isHarm = gauge.color == ColorRole::Bad;
        items << QStringLiteral("<span style=\"color:%1;font-weight:%2\">%3</span>")
                     .arg(m_theme.colorOf(isHarm ? ColorRole::Bad : ColorRole::Text).name(),
                          QString::number(isHarm ? QFont::DemiBold : QFont::Normal),
                          q(node + gauge.text).toHtmlEscaped());
    }
    m_gauges->setText(items.join(QStringLiteral(" · ")));
}

} // namespace lightcone::pages::compare
