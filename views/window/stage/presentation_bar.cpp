#include "views/window/stage/presentation_bar.h"

#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/text.h"
#include "views/pages/lesson/style_property.h"
#include "views/window/parts/branch_button.h"
#include "views/window/parts/eliding_label.h"

#include <QVBoxLayout>

namespace lightcone::window {

using common::theme::Space;

namespace {

constexpr double titleSize = 21; ///< as in window.qss

} // namespace

PresentationBar::PresentationBar(const WindowContext& shared, const ActionRegistry& actions,
                                 QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_sentence(new ElidingLabel(this, 2))
    , m_remark(new ElidingLabel(this))
    , m_branches(new QWidget(this))
{
    m_sentence->setObjectName(QStringLiteral("presentedSentence"));
    m_remark->setObjectName(QStringLiteral("presentedRemark"));
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::wide, Space::tight, Space::wide, 0);
    rows->setSpacing(0);
    rows->addWidget(m_sentence);
    auto* second = new QHBoxLayout;
    second->addWidget(m_remark, 1);
    second->addWidget(m_branches);
    auto* branches = new QHBoxLayout(m_branches);
    branches->setContentsMargins(0, 0, 0, 0);
    branches->addWidget(new BranchButton(shared.run, actions, m_branches));
    rows->addLayout(second);
    // A long sentence gets two lines of smaller type, in the same height.
    pages::lesson::setStyleProperty(*m_sentence, "long", true);
    m_sentence->setFixedHeight(m_sentence->sizeHint().height());
    setFixedHeight(Space::tight + m_sentence->height() + m_remark->sizeHint().height());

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
    refresh();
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
        step = session::latestHeadline({*run.trace(),
                                        playback.isPlaying() ? nullptr : run.states().get(), event,
                                        run.vocabulary()});
    }
    if (step.title.empty()) {
        step.title = run.vocabulary().translate(run.trace()->about().card.title);
    }
    pages::lesson::setStyleProperty(*m_remark, "tone",
                                    QString::fromLatin1(step.violation.empty() ? "" : "bad"));
    m_sentence->setText(q(step.title));
    const QFontMetrics large(m_shared.theme.font(render::Typeface::UiBold, titleSize));
    pages::lesson::setStyleProperty(*m_sentence, "long",
                                    large.horizontalAdvance(m_sentence->text())
                                        > width() - 2 * Space::wide);
    m_remark->setText(
        q(step.violation.empty() ? step.openRound + step.alarmingStates : step.violation));
}

} // namespace lightcone::window
