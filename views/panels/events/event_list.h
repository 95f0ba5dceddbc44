#pragma once

#include "views/panels/events/event_model.h"

#include <QAbstractScrollArea>
#include <QHeaderView>

namespace lightcone::panels::events {

/// Shows the visible rows of an EventModel. Qt's table view has a cost for each row, which is too
/// much for millions.
class EventList final : public QAbstractScrollArea
{
    Q_OBJECT

public:
    EventList(const common::theme::Theme& theme, EventModel& model, QWidget* parent = nullptr);

    [[nodiscard]] int currentRow() const { return m_current; }

    /// Marks the row and scrolls to it; -1: no row.
    void setCurrentRow(int row);

    [[nodiscard]] QString rowText(int row) const;

    /// Tells a screen reader which event is marked.
    void announceCurrentRow();

signals:
    /// The user has selected a row.
    void rowChosen(int row);
    void contextMenuRequested(const QModelIndex& index, const QPoint& at);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    void arrange();
    void paintRow(QPainter& painter, int row, int y);
    [[nodiscard]] int rowAt(int y) const;
    [[nodiscard]] int rowsPerPage() const;
    [[nodiscard]] QModelIndex indexAt(const QPoint& at) const;
    void selectRow(int row);

    const common::theme::Theme& m_theme;
    EventModel& m_model;
    QHeaderView* m_header;
    int m_current = -1;
    bool m_wideTime = false;
};

} // namespace lightcone::panels::events
