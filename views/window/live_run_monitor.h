#pragma once

#include "engine/session/live_watch.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"

#include <QObject>
#include <QTimer>

namespace lightcone::window {

/// Reports the user's activity to a live run, and the status of the run's flight recorder to the
/// user.
class LiveRunMonitor final : public QObject
{
    Q_OBJECT

public:
    /// After `untilAway` without keyboard or mouse input, the window is redrawn less often.
    LiveRunMonitor(common::run::RunView& run, const common::theme::Cursor& cursor, QObject* parent,
                   std::chrono::milliseconds untilAway = std::chrono::seconds(60));

    [[nodiscard]] session::UserActivity attention() const { return m_attention; }

signals:
    void statusReported(const QString& message);
    void warningReported(const QString& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void resetForRun();
    void updateAttention();
    void reportRecorderStatus();
    void keepIfNotLinearizable();

    common::run::RunView& m_run;
    const common::theme::Cursor& m_cursor;
    QTimer m_presenceTimer; ///< runs while the user counts as present
    QTimer m_reports;
    session::UserActivity m_attention = session::UserActivity::Present;
    session::RecorderStatus m_reported;
    bool m_keptViolation = false;
};

} // namespace lightcone::window
