#pragma once

#include "engine/core/output_file.h"
#include "tests/views/real_run.h"
#include "views/window/desktop_app.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFileDialog>
#include <QLineEdit>
#include <QTemporaryDir>

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>

namespace lightcone::window {

/// Types a name into a dialog for files, and presses Enter.
inline void chooseFile(QFileDialog& dialog, const QString& path)
{
    dialog.setOption(QFileDialog::DontConfirmOverwrite);
    dialog.findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
    static_cast<QDialog&>(dialog).accept();
}

/// The whole program, with real simulations and a folder for its files.
class RealWindow : public testing::Test
{
public:
    RealWindow(const RealWindow&) = delete;
    RealWindow& operator=(const RealWindow&) = delete;

protected:
    /// `amend` can replace the services of the window.
    explicit RealWindow(const std::function<void(Services&)>& amend = {}) { restart(amend); }

    /// Ends the program, and starts it again with the same settings.
    void restart(const std::function<void(Services&)>& amend)
    {
        desktop.reset();
        Services services;
        services.open = [](const std::string& path, const Progress& progress) {
            return session::openFile(path, {}, progress);
        };
        services.openText = [](const std::string& text) { return session::openScenario(text); };
        services.lessonGroups = [](const QString&) {
            return std::vector<panels::library::LessonGroup>();
        };
        for (const auto* id : {"raft", "paxos", "load_balancer", "two_phase_commit", "saga"}) {
            services.protocols.push_back({id, id, {}, {}});
        }
        services.manual = QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/manual");
        if (amend) {
            amend(services);
        }
        CommandLine line;
        line.language = QStringLiteral("en");
        line.settings = folder.filePath(QStringLiteral("settings.ini"));
        desktop = std::make_unique<DesktopApp>(std::move(services), line);
        window().show();
    }

    ~RealWindow() override
    {
        desktop.reset();
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    [[nodiscard]] MainWindow& window() const { return desktop->window(); }
    [[nodiscard]] common::run::RunView& run() const { return desktop->runView(); }
    [[nodiscard]] FileCommands& files() const { return *window().findChild<FileCommands*>(); }

    /// Returns the open popup, if any. The command palette counts as a popup.
    [[nodiscard]] QWidget* openPopup() const
    {
        auto* palette = window().findChild<CommandPalette*>();
        return palette != nullptr && palette->isVisible() ? palette
                                                          : QApplication::activePopupWidget();
    }

    QString write(const QString& name, const std::string& text) const
    {
        auto path = folder.filePath(name);
        EXPECT_TRUE(writeFile(path.toStdString(), text));
        return path;
    }

    void runFor(Duration time) const
    {
        const auto until = run().now() + time;
        run().session().runFor(time);
        ASSERT_TRUE(testing_support::waitUntil(
            [&] { return run().now() >= until && !run().snapshot().running; }));
    }

    QTemporaryDir folder;
    std::unique_ptr<DesktopApp> desktop;
};

} // namespace lightcone::window
