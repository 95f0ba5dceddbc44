#pragma once

#include "engine/lessons/machine.h"
#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

/// Copies a link that opens the run in a browser, and asks for the site that such links open.
class LinkCommands final : public QObject
{
    Q_OBJECT

public:
    using AttemptSource = std::function<lessons::AttemptState()>;

    LinkCommands(const WindowContext& shared, ActionRegistry& actions, AttemptSource attempt,
                 QWidget& window);

signals:
    void statusReported(const QString& sentence);
    /// The user has no site, and wants a playable page as a file.
    void pageRequested();

private:
    void copyLink();
    void offerPageOrSite();
    /// Returns true if the user has entered an address.
    bool askForSite();

    WindowContext m_shared;
    AttemptSource m_attempt;
    QWidget& m_window;
};

} // namespace lightcone::window
