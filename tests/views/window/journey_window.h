#pragma once

#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/source/connect.h"
#include "tests/views/window/dialog_input.h"
#include "tests/views/window/stepping_window.h"
#include "views/common/theme/text.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/window/library_item.h"

#include <QDialogButtonBox>
#include <QListWidget>

namespace lightcone::window {

/// The whole program with its shipped protocols and lessons, on a laptop's screen.
class JourneyWindow : public SteppingWindow
{
protected:
    JourneyWindow()
        : SteppingWindow(addResources)
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(1366, 768);
    }

    static void addResources(Services& services)
    {
        services.resources = QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources");
        const auto scenarios = services.resources + "/scenarios";
        services.protocols.clear();
        for (const auto* protocol : node::catalog()) {
            services.protocols.push_back(
                pages::start::protocolOfCard(protocol->card(), node::valuesText, scenarios));
        }
        services.lessonGroups = [scenarios](const QString& language) {
            return std::vector{lessonGroupOf(
                session::learningPaths(scenarios.toStdString()).front(), scenarios, language)};
        };
        services.connect = real::cluster::connect;
    }

    /// Presses the first shortcut of a command.
    void pressKeyOf(const char* command)
    {
        const auto keys = window().actions()[command]->shortcut()[0];
        window().activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
        QTest::keyClick(window().windowHandle(), keys.key(), keys.keyboardModifiers());
    }

    /// Clicks a button of a run that plays, and so never settles.
    void clickButtonAtOnce(const QString& text) const
    {
        const auto buttons = window().findChildren<QToolButton*>();
        const auto found = std::ranges::find_if(buttons, [&](const QToolButton* button) {
            return button->isVisible() && button->text() == text;
        });
        ASSERT_NE(found, buttons.end()) << text.toStdString();
        QTest::mouseClick(*found, Qt::LeftButton);
    }

    template <class Dialog>
    [[nodiscard]] Dialog& openDialog(const char* command)
    {
        pressKeyOf(command);
        return *window().findChildren<Dialog*>().last();
    }

    static void accept(const QDialog& dialog)
    {
        const auto* box = dialog.findChild<QDialogButtonBox*>();
        for (auto* button : box->buttons()) {
            if (box->buttonRole(button) == QDialogButtonBox::AcceptRole) {
                return QTest::mouseClick(button, Qt::LeftButton);
            }
        }
    }

    enum class Start : std::uint8_t { Manually, WithRequest, UnderLoad };

    /// Fills in *New run*. `variant` is the label of an entry in the protocol's first list.
    void startNewRun(const QString& protocol, Start start, const QString& variant = {})
    {
        const auto before = run().trace();
        auto& dialog = openDialog<pages::start::NewRunDialog>("newRun");
        dialog.selectProtocol(protocol);
        for (auto* list : dialog.findChildren<QComboBox*>()) {
            if (const int index = list->findText(variant); index >= 0 && !variant.isEmpty()) {
                list->setCurrentIndex(index);
                emit list->activated(index);
            }
        }
        dialog.findChild<QRadioButton*>(start == Start::UnderLoad ? "underLoad" : "singleMessages")
            ->click();
        dialog.findChild<QCheckBox*>("manualStepping")->setChecked(start == Start::Manually);
        accept(dialog);
        ASSERT_TRUE(testing_support::waitUntil([&] { return run().trace() != before; }));
        if (start == Start::Manually) {
            settle();
        }
    }

    /// Presses Enter until the condition holds.
    template <class Condition>
    void stepUntil(Condition holds)
    {
        for (int presses = 0; presses < 120 && !holds() && !HasFatalFailure(); ++presses) {
            press(Qt::Key_Return);
        }
        ASSERT_TRUE(holds()) << listedChoices();
    }

    [[nodiscard]] EventId lastEventOf(trace::Kind kind) const
    {
        EventId id(run().eventCount());
        while (id && (*run().trace())[id].kind != kind) {
            --id.value;
        }
        return id;
    }

    /// Exports the whole trace, and returns the path of the file.
    [[nodiscard]] QString exportTrace()
    {
        auto path = folder.filePath("exported.lightcone");
        auto& dialog = openDialog<dialogs::exports::ExportDialog>("export");
        dialog.selectOffer("Trace (.lightcone)");
        dialog.findChildren<QLineEdit*>().last()->setText(path);
        accept(dialog);
        EXPECT_TRUE(testing_support::waitUntil([&] { return QFileInfo::exists(path); }));
        return path;
    }
};

} // namespace lightcone::window
