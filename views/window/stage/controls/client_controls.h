#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QWidget>

class QMenu;
class QToolButton;

namespace lightcone::window {

class RateSlider;

/// The two buttons for the clients, at the end of the cluster's toolbar. *Request* sends a single
/// request. *Traffic* starts a load, and then opens the menu that changes or stops the load.
class ClientControls final : public QWidget
{
    Q_OBJECT

public:
    ClientControls(const WindowContext& shared, const ActionRegistry& actions, QWidget* parent);

    /// A lesson offers its own requests, so the buttons leave their space to the tools.
    void setLesson(bool lesson);

signals:
    void requestSent(const QString& request);

private:
    void fillRequests();
    void refresh();
    void playIfIdle();

    WindowContext m_shared;
    const ActionRegistry& m_actions;
    QToolButton* m_request;
    QToolButton* m_traffic;
    QMenu* m_trafficMenu;
    RateSlider* m_rate;
};

} // namespace lightcone::window
