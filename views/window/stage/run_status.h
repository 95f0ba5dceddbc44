#pragma once

#include "views/window/window_context.h"

#include <QWidget>

class QLabel;

namespace lightcone::window {

class RequestOutcomeLabel;

/// The foot of the column: what the run is doing, what became of the user's last request, and
/// whether faults affect anything real. Its height depends only on the kind of run.
class RunStatus final : public QWidget
{
    Q_OBJECT

public:
    RunStatus(const WindowContext& shared, QWidget* parent);

    void setOpening(bool opening);
    /// Shows the outcome of a request that is being sent at the cursor.
    void trackRequest(const QString& request);

    /// Shows how many modules are not built yet.
    void showModules();

private:
    void refresh();
    void showActivity();
    [[nodiscard]] QString originText() const;

    WindowContext m_shared;
    QLabel* m_activity;
    RequestOutcomeLabel* m_outcome;
    QLabel* m_origin;
    QLabel* m_missing;
    QWidget* m_injected;
    bool m_opening = false;
};

} // namespace lightcone::window
