#pragma once

#include "views/common/run/of_trace.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QLabel>

namespace lightcone::window {

/// What became of the request that the person has sent last.
class RequestAnswer final : public QLabel
{
    Q_OBJECT

public:
    RequestAnswer(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

    /// A request is about to be sent after this event.
    void expect(const QString& request, EventId after);

private:
    struct Seen
    {
        EventId read{};
        EventId act{};
        EventId request{};
        EventId reply{};
    };

    void startOver();
    void read();
    void say(const QString& text, render::ColorRole color);

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QString m_asked; ///< empty: nothing
    EventId m_after{};
    common::run::OfTrace<Seen> m_seen{m_run};
};

} // namespace lightcone::window
