#include "views/panels/episodes/dated_lines.h"

#include "views/common/theme/theme.h"

#include <QGridLayout>
#include <QLabel>
#include <QMouseEvent>

namespace lightcone::panels::episodes {

using common::theme::Space;

QLabel* makeTimeLabel(QWidget* parent)
{
    auto* label = new QLabel(parent);
    label->setProperty("kind", "small");
    label->setMinimumWidth(38);
    label->setContentsMargins(0, 2, 0, 0); // puts the small type on the baseline of the sentence
    return label;
}

DatedLines::DatedLines(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    setCursor(Qt::PointingHandCursor);
    m_grid->setContentsMargins(Space::small, 6, Space::small, 6);
    m_grid->setHorizontalSpacing(Space::small);
    m_grid->setVerticalSpacing(12);
    m_grid->setColumnStretch(1, 1);
    hide();
}

void DatedLines::setLines(std::vector<Line> lines)
{
    if (lines == m_lines) {
        return;
    }
    m_lines = std::move(lines);
    while (m_labels.size() < m_lines.size()) {
        const auto row = static_cast<int>(m_labels.size());
        const auto [time, text] = m_labels.emplace_back(makeTimeLabel(this), new QLabel(this));
        text->setProperty("kind", "present");
        text->setTextFormat(Qt::PlainText);
        text->setWordWrap(true);
        text->setMinimumWidth(1);
        m_grid->addWidget(time, row, 0, Qt::AlignTop);
        m_grid->addWidget(text, row, 1);
    }
    for (std::size_t i = 0; i < m_labels.size(); ++i) {
        const auto [time, text] = m_labels[i];
        time->setVisible(i < m_lines.size());
        text->setVisible(i < m_lines.size());
        if (i < m_lines.size()) {
            time->setText(m_lines[i].time);
            text->setText(m_lines[i].text);
        }
    }
    setVisible(!m_lines.empty());
}

void DatedLines::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !rect().contains(event->pos())) {
        return;
    }
    for (std::size_t i = 0; i < m_lines.size(); ++i) {
        if (event->pos().y() <= m_labels[i].second->geometry().bottom() + 6) {
            if (m_lines[i].event) {
                emit chosen(m_lines[i].event);
            }
            return;
        }
    }
}

} // namespace lightcone::panels::episodes
