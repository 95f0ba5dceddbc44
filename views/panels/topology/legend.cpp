#include "views/panels/topology/legend.h"

#include "views/common/run/event_formatter.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace lightcone::panels::topology {

using common::theme::Space;

Legend::Legend(const common::theme::Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setAccessibleName(tr("Legend"));
    connect(&theme, &common::theme::Theme::changed, this, &Legend::applyTheme);
    applyTheme();
}

void Legend::applyTheme()
{
    m_painter = std::make_unique<common::theme::Painter>(m_theme);
    m_measure = std::make_unique<common::theme::FontMeasure>(m_theme);
    arrange();
}

void Legend::setProtocol(const trace::RunInfo& about, double scale,
                         std::shared_ptr<const render::Staging> staging)
{
    m_staging = std::move(staging);
    m_about = std::make_unique<trace::RunInfo>(about);
    m_scale = std::clamp(scale, 0.5, 4.0);
    arrange();
}

void Legend::arrange()
{
    if (!m_about) {
        return;
    }
    auto translated = translatedTexts();
    common::run::EventFormatter::translateVocabulary(translated.terms, m_about->card.id);
    translated.terms = translated.terms.withStaging(m_staging);
    m_entries = render::legendEntries(*m_about, translated);
    QStringList texts;
    for (const auto& entry : m_entries) {
        texts << QString::fromStdString(entry.text);
    }
    setAccessibleDescription(texts.join(QLatin1Char('\n')));
    m_drawing = drawingForWidth(width());
    updateGeometry();
    update();
}

render::Drawing Legend::drawingForWidth(int width) const
{
    const double inner = std::max(100, width - 2 * Space::wide);
    return render::drawLegend(m_entries, inner, m_scale, *m_measure);
}

int Legend::heightForWidth(int width) const
{
    return static_cast<int>(std::ceil(drawingForWidth(width).height)) + 2 * Space::wide;
}

QSize Legend::sizeHint() const
{
    const int width = static_cast<int>(640 * m_scale) + 2 * Space::wide;
    return {width, heightForWidth(width)};
}

void Legend::resizeEvent(QResizeEvent*)
{
    m_drawing = drawingForWidth(width());
}

void Legend::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.colorOf(render::ColorRole::Panel));
    if (isWindow()) {
        painter.setPen(m_theme.colorOf(render::ColorRole::Line));
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }
    painter.translate(Space::wide, Space::wide);
    m_painter->paint(painter, m_drawing);
}

render::LegendTexts Legend::translatedTexts()
{
    // The texts keep their {} placeholders, which the legend fills with the protocol's terms.
    render::LegendTexts words;
    words.authority = tr("Filled, or with a thick border: {}").toStdString();
    words.epoch = tr("The node's {}").toStdString();
    words.timer = tr("The time until its timer fires").toStdString();
    words.client = tr("A client, with its last request and response").toStdString();
    words.dataPath = tr("The data path").toStdString();
    words.message = tr("A message in flight, and a reply").toStdString();
    words.choice = tr("The number of a choice in manual stepping").toStdString();
    words.traffic = tr("At real-time speed: more dashes for more messages").toStdString();
    words.refusal = tr("A refusal").toStdString();
    words.heartbeat = tr("A heartbeat").toStdString();
    words.stream = tr("Many requests: new, waiting, waiting long").toStdString();
    words.responses = tr("Their responses: succeeded, refused").toStdString();
    words.lost = tr("A dropped message").toStdString();
    words.held = tr("A message held by a message rule").toStdString();
    words.partition =
        tr("A partition. Drag a line between nodes to create one; click the wall to heal it.")
            .toStdString();
    words.cut = tr("A cut link").toStdString();
    words.changed = tr("A link that is slow or loses messages").toStdString();
    words.crashed = tr("A crashed node").toStdString();
    words.paused = tr("A paused node").toStdString();
    words.faulty = tr("A disk fault or clock skew").toStdString();
    words.logged = tr("In the timeline: a message logged by sender and receiver").toStdString();
    words.inferred = tr("In the timeline: a message that is inferred, not logged").toStdString();
    words.guessed =
        tr("In the timeline: a message whose cause is inferred. In the causal cone it is dotted.")
            .toStdString();
    words.highlighted = tr("Highlighted by the lesson").toStdString();
    words.covered = tr("Hidden until you have answered the question").toStdString();
    return words;
}

} // namespace lightcone::panels::topology
