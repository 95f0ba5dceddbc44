#include "views/window/parts/eliding_label.h"

#include "views/common/theme/text.h"

#include <QHelpEvent>
#include <QPainter>
#include <QTextLayout>
#include <QToolTip>

#include <algorithm>

namespace lightcone::window {

ElidingLabel::ElidingLabel(QWidget* parent, int lines)
    : QLabel(parent)
    , m_lines(lines)
{
    setTextFormat(Qt::PlainText);
    setAlignment(Qt::AlignLeft);
    setSizePolicy(QSizePolicy::Ignored, lines == 1 ? QSizePolicy::Fixed : QSizePolicy::Maximum);
}

QSize ElidingLabel::sizeHint() const
{
    ensurePolished();
    return {1, m_lines * fontMetrics().height()};
}

QSize ElidingLabel::minimumSizeHint() const
{
    return {1, sizeHint().height() / m_lines};
}

QStringList ElidingLabel::shownLines() const
{
    const auto whole = text();
    const int count = std::max(1, height() / fontMetrics().height());
    QStringList lines;
    qsizetype used = 0;
    QTextLayout layout(whole, font());
    layout.beginLayout();
    while (lines.size() + 1 < count && used < whole.size()) {
        auto line = layout.createLine();
        line.setLineWidth(width());
        lines << whole.mid(used, line.textLength());
        used += line.textLength();
    }
    layout.endLayout();
    if (used < whole.size()) {
        lines << fontMetrics().elidedText(whole.mid(used), Qt::ElideRight, width());
    }
    return lines;
}

bool ElidingLabel::event(QEvent* event)
{
    if (event->type() == QEvent::ToolTip && toolTip().isEmpty()
        && shownLines().join(QString()) != text()) {
        QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), plainTooltip(text()),
                           this);
        return true;
    }
    return QLabel::event(event);
}

void ElidingLabel::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    const auto lines = shownLines();
    const int lineHeight = fontMetrics().height();
    // Draw at the baseline. A rectangle would clip the taller glyphs of a fallback font.
    int baseline =
        (height() - lineHeight * static_cast<int>(lines.size())) / 2 + fontMetrics().ascent();
    for (const auto& line : lines) {
        const int spare = width() - fontMetrics().horizontalAdvance(line);
        painter.drawText(alignment().testFlag(Qt::AlignRight) ? spare : 0, baseline, line);
        baseline += lineHeight;
    }
}

} // namespace lightcone::window
