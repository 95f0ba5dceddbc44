#include "views/window/stage/presentation_bar.h"

#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/text.h"
#include "views/pages/lesson/style_property.h"

#include <QLabel>
#include <QVBoxLayout>

namespace lightcone::window {

using common::theme::Space;

PresentationBar::PresentationBar(const WindowContext& shared, QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_sentence(new QLabel(this))
    , m_remark(new QLabel(this))
{
    m_sentence->setObjectName(QStringLiteral("presentedSentence"));
    m_remark->setObjectName(QStringLiteral("presentedRemark"));
    for (auto* label : {m_sentence, m_remark}) {
        label->setTextFormat(Qt::PlainText);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::wide, Space::tight, Space::medium, 0);
    rows->setSpacing(0);
    rows->addWidget(m_sentence);
    rows->addWidget(m_remark);

    constexpr std::chrono::milliseconds interval(100);
    m_throttleTimer.setSingleShot(true);
    m_throttleTimer.setInterval(interval);
    connect(&m_throttleTimer, &QTimer::timeout, this, &PresentationBar::refresh);
    const auto refreshSoon = [this] {
        if (isVisible() && !m_throttleTimer.isActive()) {
            m_throttleTimer.start();
        }
    };
    connect(&shared.cursor, &common::theme::Cursor::changed, this, refreshSoon);
    connect(&shared.playback, &common::run::PlaybackController::changed, this, refreshSoon);
    connect(&shared.run.stepper(), &common::run::ManualStepper::listChanged, this,
            &PresentationBar::refresh);
}

void PresentationBar::showEvent(QShowEvent* /*event*/)
{
    m_throttleTimer.start();
}

void PresentationBar::resizeEvent(QResizeEvent* /*event*/)
{
    refresh();
}

void PresentationBar::refresh()
{
    const auto& run = m_shared.run;
    const auto& playback = m_shared.playback;
    if (!isVisible() || !run.trace()) {
        return;
    }
    session::StepHeadline step;
    const bool isReadable = !playback.isPlaying()
        || (playback.pace() <= common::run::PlaybackController::defaultPace
            && !playback.followsRealNodes());
    if (playback.isManual()) {
        step = run.stepper().state().moment()->lastStep;
    } else if (isReadable) {
        const auto event = std::min(m_shared.cursor.event(), EventId(run.eventCount()));
        step = session::latestHeadline({*run.trace(), nullptr, event, run.vocabulary()});
    }
    if (step.title.empty()) {
        step.title = run.vocabulary().translate(run.trace()->about().card.title);
    }
    const auto show = [](QLabel& label, const std::string& text) {
        label.setAccessibleName(q(text));
        label.setText(label.fontMetrics().elidedText(q(text), Qt::ElideRight, label.width()));
    };
    pages::lesson::setStyleProperty(*m_remark, "tone",
                                    QString::fromLatin1(step.violation.empty() ? "" : "bad"));
    show(*m_sentence, step.title);
    show(*m_remark, step.violation.empty() ? step.openRound + step.alarmingStates : step.violation);
}

} // namespace lightcone::window
