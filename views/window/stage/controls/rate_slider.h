#pragma once

#include "engine/scenario/parser/load_tracker.h"
#include "views/common/run/trace_scoped.h"
#include "views/window/window_context.h"

#include <QWidget>

class QLabel;
class QSlider;

namespace lightcone::window {

/// A slider for the traffic's request rate, enabled only while the traffic has a rate. Each drag is
/// recorded as one action.
class RateSlider final : public QWidget
{
    Q_OBJECT

public:
    RateSlider(const WindowContext& shared, QWidget* parent);

    /// Returns the requests a second of the run's newest load, if that load has a rate.
    [[nodiscard]] std::optional<double> rate() const { return m_rate; }

signals:
    void rateChanged();

private:
    void refresh();
    void showRate(double requestsASecond);

    WindowContext m_shared;
    common::run::TraceScoped<scenario::parser::LoadTracker> m_load{m_shared.run};
    std::optional<double> m_rate;
    std::optional<double> m_shownRate;
    QSlider* m_slider;
    QLabel* m_label;
};

} // namespace lightcone::window
