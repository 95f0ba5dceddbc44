#include "views/window/live_run_monitor.h"

#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"
#include "views/dialogs/connect/recorder_dialog.h"

#include <QCoreApplication>
#include <QEvent>

#include <utility>

namespace lightcone::window {

using session::UserActivity;

LiveRunMonitor::LiveRunMonitor(common::run::RunView& run, const common::theme::Cursor& cursor,
                               QObject* parent, std::chrono::milliseconds untilAway)
    : QObject(parent)
    , m_run(run)
    , m_cursor(cursor)
{
    m_presenceTimer.setSingleShot(true);
    m_presenceTimer.setInterval(untilAway);
    m_reports.setInterval(std::chrono::seconds(1));
    connect(&m_presenceTimer, &QTimer::timeout, this, &LiveRunMonitor::updateAttention);
    connect(&m_reports, &QTimer::timeout, this, &LiveRunMonitor::reportRecorderStatus);
    connect(&cursor, &common::theme::Cursor::changed, this, &LiveRunMonitor::updateAttention);
    connect(&run, &common::run::RunView::opened, this, &LiveRunMonitor::resetForRun);
    connect(&run, &common::run::RunView::linearizabilityChanged, this,
            &LiveRunMonitor::keepIfNotLinearizable);
    resetForRun();
}

void LiveRunMonitor::resetForRun()
{
    m_attention = UserActivity::Present;
    m_keptViolation = false;
    m_run.setSlowPolling(false);
    if (auto* watch = dialogs::connect::watchOf(m_run)) {
        m_reported = watch->recorderStatus();
        m_reported.problem.clear();
        watch->setUserActivity(m_attention);
        QCoreApplication::instance()->installEventFilter(this);
        m_presenceTimer.start();
        m_reports.start();
    } else {
        QCoreApplication::instance()->removeEventFilter(this);
        m_reports.stop();
    }
}

bool LiveRunMonitor::eventFilter(QObject* /*watched*/, QEvent* event)
{
    switch (event->type()) {
    case QEvent::MouseMove:
    case QEvent::MouseButtonPress:
    case QEvent::Wheel:
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
    case QEvent::WindowActivate:
        m_presenceTimer.start();
        updateAttention();
        break;
    default:
        break;
    }
    return false;
}

void LiveRunMonitor::updateAttention()
{
    auto* watch = dialogs::connect::watchOf(m_run);
    const auto attention = !m_cursor.followsEnd() || !m_run.showsRealNodes()
        ? UserActivity::InThePast
        : m_presenceTimer.isActive() ? UserActivity::Present
                                     : UserActivity::Away;
    if (watch != nullptr && std::exchange(m_attention, attention) != attention) {
        watch->setUserActivity(attention);
        m_run.setSlowPolling(attention == UserActivity::Away);
    }
}

void LiveRunMonitor::reportRecorderStatus()
{
    const auto* watch = dialogs::connect::watchOf(m_run);
    if (watch == nullptr) {
        return;
    }
    updateAttention();
    const auto before = std::exchange(m_reported, watch->recorderStatus());
    if (m_reported.truncations != before.truncations) {
        emit statusReported(
            tr("Older events are no longer shown. Open them under File ▸ Flight recorder."));
    }
    if (m_reported.capturedFiles.size() > before.capturedFiles.size()) {
        emit statusReported(tr("The events around the trigger were saved to %1.")
                                .arg(q(m_reported.capturedFiles.back().string())));
    }
    if (!m_reported.problem.empty() && m_reported.problem != before.problem) {
        emit warningReported(common::run::errorMessage(fail(m_reported.problem)));
    }
}

/// Makes the flight recorder keep the events around a linearizability violation. The session
/// handles violated invariants itself, but linearizability is checked on the window's side.
void LiveRunMonitor::keepIfNotLinearizable()
{
    auto* watch = dialogs::connect::watchOf(m_run);
    const auto& linearizability = m_run.linearizability();
    if (watch != nullptr && m_run.showsRealNodes() && linearizability
        && linearizability->verdict.isViolated() && !std::exchange(m_keptViolation, true)) {
        watch->captureAround(linearizability->verdict.event, linearizability->verdict.text);
    }
}

} // namespace lightcone::window
