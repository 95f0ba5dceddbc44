#include "views/window/stage/controls/rate_slider.h"

#include <QBoxLayout>
#include <QLabel>
#include <QSlider>

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::window {
namespace {

constexpr std::array sliderRates{1,   2,   3,   5,   10,  15,   20,   30,   50,   80,  100,
                                 150, 200, 300, 500, 800, 1000, 1500, 2000, 3000, 5000};

int rateAtPosition(int position)
{
    return sliderRates.at(static_cast<std::size_t>(position));
}

} // namespace

RateSlider::RateSlider(const WindowContext& shared, QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_slider(new QSlider(Qt::Horizontal, this))
    , m_label(new QLabel(this))
{
    m_slider->setObjectName(QStringLiteral("trafficRate"));
    m_slider->setAccessibleName(tr("Request rate"));
    m_slider->setToolTip(m_slider->accessibleName());
    m_slider->setRange(0, static_cast<int>(sliderRates.size()) - 1);
    m_slider->setPageStep(2);
    m_slider->setMinimumWidth(160);
    m_slider->setTracking(false);
    m_slider->setFocusPolicy(Qt::TabFocus);
    m_label->setProperty("kind", "muted");
    m_label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    // Reserve the width of the highest rate. A growing label would move the slider under the
    // pointer.
    showRate(sliderRates.back());
    m_label->setMinimumWidth(m_label->sizeHint().width());

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(10, 6, 10, 6); // as a menu entry
    row->addWidget(m_slider, 1);
    row->addWidget(m_label);

    connect(m_slider, &QSlider::sliderMoved, this,
            [this](int position) { showRate(rateAtPosition(position)); });
    connect(m_slider, &QSlider::sliderReleased, this,
            [this] { showRate(m_shownRate.value_or(0)); });
    connect(m_slider, &QSlider::valueChanged, this, [this](int position) {
        if (m_load->rate()) {
            m_shared.run.act(m_load->lineWithRate(rateAtPosition(position)),
                             m_shared.cursor.event());
        }
    });
    connect(&shared.run, &common::run::RunView::actFailed, this, [this] {
        m_shownRate.reset();
        refresh();
    });
    connect(&shared.run, &common::run::RunView::opened, this, &RateSlider::refresh);
    connect(&shared.run, &common::run::RunView::changed, this, &RateSlider::refresh);
    refresh();
}

void RateSlider::showRate(double requestsASecond)
{
    m_label->setText(tr("%1 requests/s").arg(requestsASecond));
}

void RateSlider::refresh()
{
    const auto& run = m_shared.run;
    std::optional<double> rate;
    if (run.trace() && run.acceptsActs()) {
        m_load->update(*run.trace(), EventId(run.eventCount()));
        rate = m_load->rate();
    }
    m_slider->setEnabled(rate.has_value());
    if (std::exchange(m_rate, rate) != rate) {
        emit rateChanged();
    }
    if (rate && rate != m_shownRate && !m_slider->isSliderDown()) {
        m_shownRate = rate;
        const QSignalBlocker quiet(m_slider);
        m_slider->setValue(
            static_cast<int>(std::ranges::lower_bound(sliderRates, *rate) - sliderRates.begin()));
        showRate(*rate);
    } else if (!rate) {
        m_shownRate.reset();
        m_label->clear();
    }
}

} // namespace lightcone::window
