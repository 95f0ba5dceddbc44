#pragma once

#include "views/dialogs/exports/offers.h"
#include "views/panels/timeline/canvas.h"
#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QPointer>

namespace lightcone::window {

/// Copies the selected request or episode as a figure, or else the timeline as a handout.
class FigureCommands final : public QObject
{
    Q_OBJECT

public:
    /// `requests` is the only table in which Ctrl+C copies the figure instead of a cell.
    FigureCommands(const WindowContext& shared, ActionRegistry& actions, QWidget& window,
                   const QWidget& requests, const panels::timeline::Canvas& canvas);

signals:
    void statusReported(const QString& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void copy(const dialogs::exports::FileFormat& format);
    [[nodiscard]] dialogs::exports::ExportJob timelineJob() const;

    WindowContext m_shared;
    const QWidget& m_requests;
    const panels::timeline::Canvas& m_canvas;
    QAction* m_withClients;
    QAction* m_withNotes;
    QPointer<QObject> m_newest; ///< the receiver of the newest copy job
};

} // namespace lightcone::window
