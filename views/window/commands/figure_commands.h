#pragma once

#include "views/dialogs/exports/offers.h"
#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QPointer>

namespace lightcone::window {

/// Copies the selected request or episode as a figure.
class FigureCommands final : public QObject
{
    Q_OBJECT

public:
    /// `requests` is the only table in which Ctrl+C copies the figure instead of a cell.
    FigureCommands(const WindowContext& shared, ActionRegistry& actions, QWidget& window,
                   const QWidget& requests);

signals:
    void statusReported(const QString& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void copy(const dialogs::exports::FileFormat& format);

    WindowContext m_shared;
    const QWidget& m_requests;
    QPointer<QObject> m_newest; ///< the receiver of the newest copy job
};

} // namespace lightcone::window
