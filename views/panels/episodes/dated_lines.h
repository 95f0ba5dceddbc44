#pragma once

#include "engine/core/ids.h"

#include <QWidget>

#include <vector>

class QGridLayout;
class QLabel;

namespace lightcone::panels::episodes {

/// Returns a label for the time at the start of a line. All such labels have one min width.
QLabel* makeTimeLabel(QWidget* parent);

/// The decisive steps between two rows of the list: a time and a sentence each.
class DatedLines final : public QWidget
{
    Q_OBJECT

public:
    struct Line
    {
        QString time{};
        QString text{};
        EventId event{}; ///< none for a remark, which cannot be clicked
        friend bool operator==(const Line&, const Line&) = default;
    };

    explicit DatedLines(QWidget* parent);

    /// Hides the widget if there are no lines.
    void setLines(std::vector<Line> lines);
    [[nodiscard]] const std::vector<Line>& lines() const { return m_lines; }

signals:
    void chosen(lightcone::EventId event);

protected:
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    QGridLayout* m_grid;
    std::vector<Line> m_lines;
    std::vector<std::pair<QLabel*, QLabel*>> m_labels; ///< the time and the text; may have spares
};

} // namespace lightcone::panels::episodes
