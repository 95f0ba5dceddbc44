#pragma once

#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/theme.h"
#include "views/window/parts/eliding_label.h"

namespace lightcone::window {

/// Shows the outcome of the last request that the user has sent.
class RequestOutcomeLabel final : public ElidingLabel
{
    Q_OBJECT

public:
    RequestOutcomeLabel(const common::theme::Theme& theme, common::run::RunView& run,
                        QWidget* parent);

    /// Starts to track a request that is about to be sent after the event `after`.
    void trackRequest(const QString& request, EventId after);

private:
    struct TrackedEvents
    {
        EventId read{};
        EventId act{};
        EventId request{};
        EventId reply{};
    };

    void startOver();
    void readNewEvents();
    void showOutcome(const QString& text, render::ColorRole color);

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QString m_requestText; ///< empty if no request is tracked
    EventId m_after{};
    common::run::TraceScoped<TrackedEvents> m_tracked{m_run};
};

} // namespace lightcone::window
