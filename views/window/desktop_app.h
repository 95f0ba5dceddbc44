#pragma once

#include "views/common/run/playback_controller.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/window/main_window.h"
#include "views/window/parts/module_watch.h"
#include "views/window/parts/portal_settings.h"
#include "views/window/parts/translators.h"
#include "views/window/parts/ui_scaler.h"
#include "views/window/recovery/autosave.h"
#include "views/window/services.h"
#include "views/window/settings.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace lightcone::window {

/// The options of the command line.
struct CommandLine
{
    QString file; ///< the file to open, or a set of logs; empty: the start page
    QString picture; ///< where to write the window's picture; empty: show the window
    QSize size{1680, 1050}; ///< the size of that picture
    std::optional<common::theme::ThemeMode> mode{};
    std::optional<std::uint64_t> at{}; ///< the event to show; otherwise the end
    QString language{}; ///< empty: the remembered or the system's language
    QString settings{}; ///< an alternative settings file; empty: the user's
    QString request{}; ///< if this or `episode` is set, the picture is that item's figure
    QString episode{};
};

/// The running program: the open run, the theme, and a window that is recreated when the language
/// or the size of text changes.
class DesktopApp final : public QObject
{
    Q_OBJECT

public:
    DesktopApp(Services services, CommandLine commandLine, QObject* parent = nullptr);
    ~DesktopApp() override;

    /// Runs until the window is closed, or writes the picture. Returns the exit status.
    int run();

    /// Shows the window; the first part of run(). The event loop then opens the file, and offers to
    /// recover work after a crash.
    void start();

    [[nodiscard]] Autosave& autosave() { return m_autosave; }
    [[nodiscard]] MainWindow& window() const { return *m_window; }
    [[nodiscard]] common::run::RunView& runView() { return m_run; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makeWindow();
    void replaceWindow();
    [[nodiscard]] double requestedScale() const;
    void applyScale();
    void offerRecovery(bool alsoIfNone);
    int drawPicture();
    Result<void> openForPicture(const QString& file);
    void settleRunForPicture(const QString& file);
    [[nodiscard]] QString fileToOpen() const;

    Services m_services;
    CommandLine m_commandLine;
    Settings m_settings;
    PortalSettings m_portal{this};
    UiScaler m_magnifier;
    common::theme::Theme m_theme;
    common::run::RunView m_run;
    common::theme::Cursor& m_cursor = m_run.cursor();
    common::run::PlaybackController m_transport;
    Autosave m_autosave;
    ModuleWatch m_modules;
    QString m_language;
    Translators m_translators;
    QTimer m_replacement; ///< runs until the window can be replaced
    std::unique_ptr<MainWindow> m_window;
};

} // namespace lightcone::window
