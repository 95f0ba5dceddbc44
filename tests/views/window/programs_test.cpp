#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/message_rule_dialog.h"
#include "views/dialogs/general/program_dialogs.h"
#include "views/panels/inspector/checks_view.h"

#include <QFile>
#include <QTest>

#include <gmock/gmock.h>

namespace lightcone::window {

namespace {

using testing_support::waitUntil;

/// Answers the modal dialog that comes next.
template <class Dialog, class Answer>
void onNextDialog(QWidget& window, Answer answer)
{
    QTimer::singleShot(0, &window, [&window, answer] {
        auto* dialog = window.findChild<Dialog*>();
        ASSERT_NE(dialog, nullptr);
        answer(*dialog);
    });
}

TEST_F(Opened, AFileStartsItsProgramOnlyAfterAsking)
{
    QFile file(folder.filePath("mine.scenario"));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("cluster program command=\"touch started\" workload=echo nodes=1\n");
    file.close();
    MainWindow window({theme, cursor, run, transport, settings, services});
    QString shown;
    const auto pressEnter = [&](dialogs::general::ConsentDialog& dialog) {
        shown = dialog.findChild<QPlainTextEdit*>()->toPlainText();
        QTest::keyClick(&dialog, Qt::Key_Return);
    };
    onNextDialog<dialogs::general::ConsentDialog>(window, pressEnter);
    window.open(file.fileName());
    EXPECT_THAT(shown.toStdString(),
                testing::EndsWith("/touch\"\nFolder: \"" + folder.path().toStdString()
                                  + "\"\nArgument 1 of 1: \"started\""));
    EXPECT_EQ(&run.session(), session);
    EXPECT_FALSE(QFile::exists(folder.filePath("started")));

    onNextDialog<dialogs::general::ConsentDialog>(window, [](QDialog& dialog) { dialog.accept(); });
    window.open(file.fileName());
    ASSERT_TRUE(waitUntil([&] { return run.snapshot().finished; }));
    EXPECT_TRUE(QFile::exists(folder.filePath("started")));

    shown.clear();
    onNextDialog<dialogs::general::ConsentDialog>(window, pressEnter);
    window.actions()["reload"]->trigger();
    EXPECT_FALSE(shown.isEmpty()) << "it asks every time";
}

TEST(PeoplesText, HidesNothingAndStaysText)
{
    const auto shown =
        dialogs::general::ConsentDialog::describe({"/bin/x", {"a\nb\u200B"}, "/", 1, {}});
    EXPECT_THAT(shown.toStdString(), testing::EndsWith(R"("a\nb\u{200b}")"));
    EXPECT_TRUE(plainTooltip("n1 wrote <b>x</b>").contains("&lt;b&gt;"));
}

TEST_F(Opened, OwnNodesLeadFromTheMenuToWhereAValueStopped)
{
    services.samples = LIGHTCONE_SOURCE_DIR "/resources/nodes";
    settings.setProgram("cluster program nodes=2 rate=0");
    MainWindow window({theme, cursor, run, transport, settings, services});
    window.actions()["ownNodes"]->trigger();
    auto* dialog = window.findChild<dialogs::general::ProgramDialog*>();
    dialog->findChild<QLineEdit*>("command")->setText("no-such-program");
    EXPECT_FALSE(dialog->plan());
    dialog->findChild<QLineEdit*>("command")->setText("python3 -B broadcast_once.py");
    dialog->accept();
    ASSERT_TRUE(
        waitUntil([&] { return run.snapshot().status.kind == session::Status::Kind::Running; }));
    EXPECT_TRUE(settings.program().contains("-B"));
    const auto first = run.trace();
    window.actions()["reload"]->trigger();
    EXPECT_NE(run.trace(), first);
    ASSERT_TRUE(
        waitUntil([&] { return run.snapshot().status.kind == session::Status::Kind::Running; }));
    run.act("request broadcast 1");
    ASSERT_TRUE(waitUntil([&] { return run.trace()->about().card.message != nullptr; }));

    onNextDialog<dialogs::general::MessageRuleDialog>(
        window, [](dialogs::general::MessageRuleDialog& rules) {
            QStringList lines;
            auto* outcome = rules.findChild<QComboBox*>("fate");
            for (int i = outcome->count() - 1; i >= 0; --i) {
                outcome->setCurrentIndex(i);
                lines << rules.scenarioLine();
            }
            EXPECT_EQ(
                lines.join("; ").toStdString(),
                "rule hold tell; rule hold tell times 1; rule delay 500ms tell chance 0.5; rule "
                "duplicate tell; rule delay 500ms tell; rule drop tell");
            rules.accept();
        });
    window.actions()["rules"]->trigger();
    run.session().runUntil("kind == drop").value();
    run.act("request broadcast 2");
    ASSERT_TRUE(waitUntil(
        [&] { return !run.snapshot().running && run.state() && !run.state()->rules.empty(); }));
    onNextDialog<dialogs::general::MessageRuleDialog>(
        window, [](dialogs::general::MessageRuleDialog& rules) {
            rules.findChild<QPushButton*>("endRule")->click();
        });
    window.actions()["rules"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return run.state()->rules.empty(); }));

    window.actions()["judge"]->trigger();
    const auto checked = [&] { return run.snapshot().finished; };
    ASSERT_TRUE(waitUntil(checked) || waitUntil(checked)); // the nodes get ten seconds to agree
    auto* list = window.findChild<panels::inspector::ChecksView*>()->findChild<QTreeView*>();
    const auto finding = list->model()->index(1, 0);
    EXPECT_THAT(finding.data().toString().toStdString(),
                testing::StartsWith("2 is missing in the last read of n2"));
    emit list->clicked(finding);
    EXPECT_EQ((*run.trace())[cursor.event()].kind, trace::Kind::Drop);
}

} // namespace

} // namespace lightcone::window
