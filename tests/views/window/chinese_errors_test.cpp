// Errors appear in Chinese, at the field that caused them.

#include "engine/modules/modules.h"
#include "engine/real/cluster/module.h"
#include "engine/real/logs/module.h"
#include "tests/views/window/real_window.h"
#include "views/common/run/error_text.h"
#include "views/common/run/protocol_translations.h"
#include "views/dialogs/connect/connect_dialog.h"
#include "views/dialogs/connect/system_form.h"
#include "views/pages/start/new_run_dialog.h"
#include "views/panels/editor/scenario_pane.h"
#include "views/panels/topology/topology.h"
#include "views/window/stage/filter_bar.h"

#include <QApplication>
#include <QFormLayout>
#include <QInputDialog>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTest>
#include <QTimer>

#include <gmock/gmock.h>

#include <algorithm>

namespace lightcone::window {
namespace {

using testing::HasSubstr;
using testing_support::waitUntil;

class ChineseErrorsInTheWindow : public RealWindow
{
protected:
    void SetUp() override
    {
        window().open(write("own.scenario", "cluster raft nodes=3\n"));
        ASSERT_TRUE(waitUntil([&] { return run().trace() != nullptr; }));
        QLocale::setDefault(QLocale(QStringLiteral("zh_CN")));
        common::run::ProtocolTranslations::setFolder(
            QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios"));
    }

    ~ChineseErrorsInTheWindow() override
    {
        QLocale::setDefault(m_locale);
        common::run::ProtocolTranslations::setFolder({});
    }

    const QLocale m_locale;
};

TEST_F(ChineseErrorsInTheWindow, HaveTheirLocationTranslated)
{
    const auto error = fail("expected a query", 3, 9);
    EXPECT_EQ(common::run::errorText(error).toStdString(), "第 3 行第 9 列：应为：查询");
    EXPECT_EQ(common::run::errorMessage(error).toStdString(), "应为：查询");
}

TEST_F(ChineseErrorsInTheWindow, NewRunShowsTheRangeAtTheField)
{
    pages::start::NewRunDialog dialog({{"raft",
                                        "Raft",
                                        {{"nodes", "", "5", ""}, {"heartbeat", "", "50ms", ""}},
                                        {},
                                        {{"nodes"}}}});
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    const QSignalSpy expected(&dialog, &pages::start::NewRunDialog::runRequested);
    const auto runWith = [&](int row, const char* value) {
        dialog.settingsTable().item(row, 1)->setText(value);
        for (auto* button : dialog.findChildren<QPushButton*>()) {
            if (button->isDefault()) {
                button->click();
            }
        }
    };
    runWith(1, "0"); // The settings are sorted.
    const auto* label = dialog.findChild<QLabel*>("fieldError");
    ASSERT_NE(label, nullptr);
    EXPECT_THAT(label->text().toStdString(), HasSubstr("应为：1 到 "));
    EXPECT_TRUE(dialog.findChild<QLineEdit*>("main.nodes")->property("wrong").toBool());

    dialog.settingsTable().item(1, 1)->setText("3");
    EXPECT_EQ(dialog.findChild<QLabel*>("fieldError"), nullptr);
    runWith(0, "soon");
    EXPECT_THAT(dialog.settingsTable().item(0, 2)->text().toStdString(), HasSubstr("应为：时长"));
    EXPECT_EQ(dialog.settingsTable().currentRow(), 0);
    EXPECT_EQ(expected.count(), 0);
}

TEST_F(ChineseErrorsInTheWindow, TheRequestPromptStaysOpen)
{
    const QSignalSpy banners(&run(), &common::run::RunView::actFailed);
    QString error;
    QTimer typist;
    QObject::connect(&typist, &QTimer::timeout, &typist, [&] {
        if (auto* dialog = qobject_cast<QInputDialog*>(QApplication::activeModalWidget())) {
            dialog->setTextValue("ptu x 1");
            dialog->accept();
            EXPECT_TRUE(dialog->isVisible());
            const auto* label = dialog->findChild<QLabel*>("fieldError");
            error = label != nullptr ? label->text() : QString();
            dialog->reject();
        }
    });
    typist.start(1);
    emit window().findChild<panels::topology::Topology*>()->requestDialogRequested(NodeId(1));
    EXPECT_THAT(error.toStdString(), HasSubstr("“ptu”"));
    EXPECT_EQ(banners.count(), 0);
}

TEST_F(ChineseErrorsInTheWindow, TheConnectDialogShowsThemAtTheField)
{
    window().actions()["connect"]->trigger();
    const auto* dialog = window().findChild<dialogs::connect::ConnectDialog*>();
    ASSERT_NE(dialog, nullptr);
    auto* addresses = dialog->findChild<QLineEdit*>("addresses");
    addresses->setText("127.0.0.1:99999");
    EXPECT_THAT(addresses->accessibleDescription().toStdString(), HasSubstr("应为："));

    // The file's field shares its row with a button, and the error belongs below that row.
    auto* file = dialog->findChild<QLineEdit*>("file");
    file->setText("/nowhere/cluster.toml");
    EXPECT_FALSE(addresses->property("wrong").toBool());
    const auto* form = qobject_cast<QFormLayout*>(addresses->parentWidget()->layout());
    const auto* label = dialog->findChild<QLabel*>("fieldError");
    ASSERT_NE(label, nullptr);
    EXPECT_EQ(form->itemAt(1, QFormLayout::FieldRole)->widget(), label);

    file->clear();
    addresses->setText("127.0.0.1:7201");
    EXPECT_EQ(dialog->findChild<QLabel*>("fieldError"), nullptr);
}

TEST_F(ChineseErrorsInTheWindow, CoverClusterFiles)
{
    for (const auto& [text, expected] :
         {std::pair("cluster = 7", "“cluster”应为：带引号的字符串"),
          std::pair("cluster", "TOML 语法错误"), std::pair("cluster = 'a'", "应列出集群的节点"),
          std::pair("[[member]]", "成员需要名称"),
          std::pair("[[member]]\nname = 'n1'", "成员“n1”需要地址"),
          std::pair("[[member]]\nname = 'n1'\npeer = '127.0.0.1:1'\nport = 1", "未知的键“port”")}) {
        const auto plan = modules::loaded<real::cluster::Module>().readConnectPlan(
            write("cluster.toml", text).toStdString());
        ASSERT_FALSE(plan) << text;
        const auto shown = common::run::errorText(plan.error()).toStdString();
        EXPECT_THAT(shown, HasSubstr(expected));
        EXPECT_THAT(shown, HasSubstr("cluster.toml:"));
    }
}

TEST_F(ChineseErrorsInTheWindow, CoverMappings)
{
    for (const auto& [text, expected] :
         {std::pair("", "文本日志应有"), std::pair("line", "“line”之后应为：模式"),
          std::pair("line (", "正则表达式有误"), std::pair("clocks two", "one 或 own"),
          std::pair("set a = b", "“set”之前应有"), std::pair("lien a", "实际为：“lien”"),
          std::pair("match a\ncause b", "应为以下之一")}) {
        const auto mapping = modules::loaded<real::logs::Module>().parseMapping(text, {});
        ASSERT_FALSE(mapping) << text;
        EXPECT_THAT(common::run::errorText(mapping.error()).toStdString(), HasSubstr(expected));
    }
}

TEST_F(ChineseErrorsInTheWindow, ARealSystemShowsThemAtTheCount)
{
    const auto systems = modules::loaded<real::systems::Module>().supportedSystems();
    const auto postgres =
        std::ranges::find_if(systems, [](const auto& each) { return each.card->id == "postgres"; });
    ASSERT_NE(postgres, systems.end());
    const dialogs::connect::SystemForm form({postgres->card, {}, false, {"shards", "synchronous"}},
                                            "cluster postgres synchronous=1 shards=2", nullptr);
    const auto* count = form.findChild<QSpinBox*>("shards"); // the later of the two counts
    EXPECT_THAT(count->accessibleDescription().toStdString(), HasSubstr("分片没有备节点"));
    EXPECT_TRUE(form.note().isEmpty());

    form.findChild<QSpinBox*>("synchronous")->setValue(0);
    EXPECT_EQ(form.findChild<QLabel*>("fieldError"), nullptr);
    auto* more = form.findChild<QLineEdit*>("more");
    more->setText("standbys=99");
    EXPECT_THAT(more->accessibleDescription().toStdString(), HasSubstr(" 到 "));
    EXPECT_FALSE(count->property("wrong").toBool());
}

TEST_F(ChineseErrorsInTheWindow, TheFilterShowsThem)
{
    const auto& bar = *window().findChild<FilterBar*>();
    auto* field = bar.findChild<QLineEdit*>();
    field->setText("kind == (");
    QTest::keyClick(field, Qt::Key_Return);
    EXPECT_THAT(window().findChild<QLabel*>("findError")->text().toStdString(),
                HasSubstr("实际为：结尾"));
    EXPECT_TRUE(field->property("wrong").toBool());
}

TEST_F(ChineseErrorsInTheWindow, TheScenarioEditorShowsThem)
{
    window().actions()["scenarioText"]->trigger();
    const auto& pane = *window().findChild<panels::editor::ScenarioPane*>();
    auto& field = *pane.findChild<QPlainTextEdit*>();
    ASSERT_TRUE(waitUntil([&] { return field.toPlainText().startsWith("cluster raft"); }));
    field.selectAll();
    field.insertPlainText("cluster raft nodes=3\ncrahs n1\n");
    const auto& errors = *pane.findChild<QListWidget*>();
    ASSERT_TRUE(waitUntil([&] { return errors.count() > 0; }));
    EXPECT_THAT(errors.item(0)->text().toStdString(), HasSubstr("“crahs”不是语句"));
}

} // namespace
} // namespace lightcone::window
