#pragma once

#include "engine/core/output_file.h"
#include "tests/views/real_run.h"
#include "views/window/desktop_app.h"
#include "views/window/recovery/recovery_dialog.h"

#include <QDirIterator>
#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QTemporaryDir>

#include <gmock/gmock.h>

#include <deque>

namespace lightcone::window::recovery_test {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing_support::waitUntil;

/// The environment variable that passes a test's folder to the process that the test kills.
constexpr const char* victimVariable = "LIGHTCONE_TEST_VICTIM";

/// The whole program, with a user who answers its dialogs.
class Recovery : public testing::Test
{
protected:
    Recovery()
    {
        services.open = [](const std::string& path, const Progress& progress) {
            return session::openFile(path, {}, progress);
        };
        services.lessonGroups = [this](const QString&) {
            return std::vector{panels::library::LessonGroup{
                "Consensus", "Raft", {}, {{"A lesson", {}, at("lesson.scenario")}}}};
        };
        services.unsavedFolder = at("data/unsaved");
        QObject::connect(&m_user, &QTimer::timeout, &m_user, [this] { answerDialog(); });
        m_user.start(5);
    }

    void TearDown() override
    {
        EXPECT_TRUE(m_answers.empty()) << "a dialog has not come";
        desktop.reset();
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    /// Answers the next modal dialog. An unexpected dialog fails the test.
    template <class Dialog, class Answer>
    void expectDialog(Answer answer)
    {
        m_answers.emplace_back([answer](QDialog& dialog) {
            auto* expected = qobject_cast<Dialog*>(&dialog);
            if (expected == nullptr) {
                ADD_FAILURE() << "another dialog: " << dialog.windowTitle().toStdString();
                dialog.reject();
            } else {
                answer(*expected);
            }
        });
    }

    void expectOfferAndPress(const char* name)
    {
        expectDialog<RecoveryDialog>([name](QDialog& dialog) { press(dialog, name); });
    }

    void expectQuestion(QMessageBox::StandardButton answer)
    {
        expectDialog<QMessageBox>([answer](QMessageBox& box) { box.button(answer)->click(); });
    }

    void expectFileDialog(const QString& path)
    {
        expectDialog<QFileDialog>([path](QDialog& dialog) {
            dialog.findChild<QLineEdit*>("fileNameEdit")->setText(path);
            dialog.accept();
        });
    }

    static QPushButton& button(const QDialog& dialog, const char* name)
    {
        return *dialog.findChild<QPushButton*>(name);
    }

    static void press(QDialog& dialog, const char* name)
    {
        EXPECT_TRUE(button(dialog, name).isEnabled()) << name;
        button(dialog, name).click();
        if (dialog.isVisible()) {
            dialog.reject();
        }
    }

    static std::string detailOf(const QDialog& dialog)
    {
        return dialog.findChild<QLabel*>("detail")->text().toStdString();
    }

    /// Starts the program, and waits until its recovery dialog is answered. The previous instance
    /// ends without closing its window.
    void start(const QString& file = {})
    {
        desktop.reset();
        desktop = std::make_unique<DesktopApp>(
            services,
            CommandLine{
                .file = file, .picture = {}, .language = "en", .settings = at("settings.ini")});
        desktop->start();
        QCoreApplication::processEvents();
    }

    /// Simulates a crash that leaves an unsaved copy of a run with one action.
    void crashWithWork(const QString& name = "own.scenario")
    {
        start(write(name, "cluster raft nodes=3\n"));
        act("crash n1");
        desktop->autosave().flush();
        desktop.reset();
        ASSERT_EQ(copies().size(), 1);
    }

    void act(const std::string& line) const
    {
        runFor(300ms);
        const auto before = run().eventCount();
        run().act(line);
        ASSERT_TRUE(waitUntil([&] { return run().eventCount() > before; }));
    }

    void runFor(Duration time) const
    {
        const auto until = run().now() + time;
        run().session().runFor(time);
        run().pollSoon();
        ASSERT_TRUE(waitUntil([&] { return run().now() >= until && !run().snapshot().running; }));
    }

    void fork(EventId event, const std::string& name) const
    {
        run().session().fork(event, name);
        run().pollSoon();
        ASSERT_TRUE(waitUntil([&] { return run().snapshot().branch().name == name; }));
    }

    [[nodiscard]] QString at(const QString& name) const { return m_root + u'/' + name; }

    QString write(const QString& name, const std::string& text) const
    {
        EXPECT_TRUE(writeFile(at(name).toStdString(), text));
        return at(name);
    }

    static std::string textOf(const QString& path)
    {
        QFile file(path);
        return file.exists() && file.open(QIODevice::ReadOnly) ? file.readAll().toStdString()
                                                               : std::string();
    }

    /// Returns the paths of the scenarios of all unsaved copies.
    [[nodiscard]] QStringList copies() const
    {
        QStringList found;
        for (QDirIterator each(services.unsavedFolder, {"*.scenario"}, QDir::Files,
                               QDirIterator::Subdirectories);
             each.hasNext();) {
            found << each.next();
        }
        return found;
    }

    [[nodiscard]] bool copyComesWith(const std::string& part) const
    {
        return waitUntil([&] { return textOf(copies().value(0)).find(part) != std::string::npos; });
    }

    [[nodiscard]] bool copiesGo() const
    {
        return waitUntil([&] { return QDir(services.unsavedFolder).isEmpty(); });
    }

    void leaveCopy(const UnsavedCopy::Content& content) const
    {
        ASSERT_TRUE(UnsavedCopy::create(services.unsavedFolder).value()->write(content));
    }

    [[nodiscard]] MainWindow& window() const { return desktop->window(); }
    [[nodiscard]] common::run::RunView& run() const { return desktop->runView(); }
    [[nodiscard]] FileCommands& files() const { return *window().findChild<FileCommands*>(); }

    Services services;
    std::unique_ptr<DesktopApp> desktop;

private:
    void answerDialog()
    {
        auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
        if (dialog == nullptr || dialog->inherits("QProgressDialog")
            || dialog->property("answered").toBool()) {
            return;
        }
        dialog->setProperty("answered", true);
        if (m_answers.empty()) {
            ADD_FAILURE() << "asks: " << dialog->windowTitle().toStdString();
            dialog->reject();
            return;
        }
        // Answer outside this timer's slot, because the timer must also answer the dialogs that the
        // answer opens.
        QTimer::singleShot(0, dialog, [dialog, answer = m_answers.front()] { answer(*dialog); });
        m_answers.pop_front();
    }

    QTemporaryDir m_folder;
    QString m_root = qEnvironmentVariable(victimVariable, m_folder.path());
    std::deque<std::function<void(QDialog&)>> m_answers;
    QTimer m_user;
};

} // namespace lightcone::window::recovery_test
