#pragma once

#include <QByteArray>
#include <QMainWindow>

#include <vector>

class QDockWidget;
class QToolBar;

namespace lightcone::window {

/// Shows only the picture and the timeline while a lesson is told, and then the panels as the user
/// had arranged them.
class CalmLayout final
{
public:
    CalmLayout(QMainWindow& window, int version)
        : m_window(window)
        , m_version(version)
    {
    }

    void enter(QDockWidget& picture, QDockWidget& timeline, const std::vector<QDockWidget*>& rest,
               QToolBar& tools);
    void leave();
    /// Keeps the panels as they are now.
    void forget() { m_on = false; }

    [[nodiscard]] bool isOn() const { return m_on; }

    /// Gives the picture its share of the window.
    void size();

    /// The user's own arrangement, to be remembered.
    [[nodiscard]] QByteArray usual() const;

    /// Arranges the panels as they were saved; false if the bytes are of another version. Use it
    /// instead of QMainWindow::restoreState().
    bool restore(const QByteArray& saved);

private:
    void dockFloatingPanels();

    QMainWindow& m_window;
    int m_version;
    bool m_on = false;
    QByteArray m_usual;
    QDockWidget* m_picture = nullptr;
    QDockWidget* m_timeline = nullptr;
};

} // namespace lightcone::window
