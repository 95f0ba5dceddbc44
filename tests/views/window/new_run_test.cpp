// The dialog "New run", under load and for single messages, for every protocol.

#include "engine/describe/text.h"
#include "engine/language/pairs.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/render/drawing/label.h"
#include "engine/scenario/parser/new_run_form.h"
#include "engine/session/runner/recording.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/trace/hash.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/common/run/protocol_translations.h"
#include "views/panels/timeline/canvas.h"

#include <QDir>
#include <QFile>
#include <QLabel>
#include <QSlider>
#include <QTest>
#include <QToolButton>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

class NewRunWithTraffic : public Opened
{
protected:
    NewRunWithTraffic()
    {
        services.openText = [](const std::string& text) { return session::openScenario(text); };
        for (const auto* protocol : node::catalog()) {
            services.protocols.push_back(pages::start::protocolOfCard(
                protocol->card(), node::valuesText, LIGHTCONE_SOURCE_DIR "/resources/scenarios"));
        }
    }

    /// The number of the tenth reply; none if it has not come.
    [[nodiscard]] EventId tenthReply() const
    {
        int replies = 0;
        for (EventId id(1); run.hasEvent(id); ++id.value) {
            if ((*run.trace())[id].kind == trace::Kind::Reply && ++replies == 10) {
                return id;
            }
        }
        return {};
    }

    /// Starts a run, and returns the fingerprint of its events up to the tenth reply.
    std::uint32_t play(const QString& protocol, int pace)
    {
        transport.setPace(pace);
        window.actions()["newRun"]->trigger();
        auto* dialog = window.findChildren<pages::start::NewRunDialog*>().back();
        dialog->selectProtocol(protocol);
        dialog->seed().setValue(7);
        dialog->findChild<QRadioButton*>("underLoad")->click();
        emit dialog->runRequested(dialog->scenario());
        EXPECT_TRUE(testing_support::waitUntil([&] { return bool(tenthReply()); }));
        EXPECT_TRUE(run.snapshot().running) << "it keeps playing";
        EXPECT_THAT(run.session().toScenarioText().value(),
                    testing::HasSubstr("\nload loop=open rate="));
        EXPECT_FALSE(run.session().canUndo()) << "the load is a line, not an act";
        return tenthReply() ? session::fingerprintOf(*run.trace(), {}, tenthReply()) : 0;
    }

    MainWindow window{WindowContext{theme, cursor, run, transport, settings, services}};
};

TEST_F(NewRunWithTraffic, SingleMessagesBeginAsInThePlaygroundOfAPage)
{
    const auto hashOf = [](const std::string& text) {
        const auto parsed = scenario::parser::parseScenario(text + "run 1s\n").value();
        return traceHash(*session::recordScenario(preparePlan(parsed).value()).value().trace);
    };
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        const auto file = LIGHTCONE_SOURCE_DIR "/resources/scenarios/" + card.id + "/new_run.json";
        auto form = scenario::parser::readNewRunForm(language::readText(file), card).value();
        std::erase_if(form.fields, [](const auto& field) { return field.options.empty(); });
        std::vector<std::size_t> chosen;
        for (const auto& field : form.fields) {
            chosen.push_back(initialOptionOf(form, field, card));
        }
        window.actions()["newRun"]->trigger();
        auto* dialog = window.findChildren<pages::start::NewRunDialog*>().back();
        dialog->selectProtocol(QString::fromStdString(card.id));
        dialog->seed().setValue(1);
        QCoreApplication::processEvents();
        const auto expectSameRun = [&] {
            const auto own = dialog->scenario().toStdString();
            const auto ofPage = singleMessageScenario(form, card, chosen);
            EXPECT_EQ(hashOf(own), hashOf(ofPage)) << own << ofPage;
        };
        expectSameRun();
        for (std::size_t i = 0; i < form.fields.size(); ++i) {
            for (std::size_t option = 0; option < form.fields[i].options.size(); ++option) {
                const auto label = QString::fromStdString(form.fields[i].options[option].label);
                for (auto* list : dialog->findChildren<QComboBox*>()) {
                    if (list->isVisible() && list->findText(label) == static_cast<int>(option)) {
                        list->setCurrentText(label);
                        emit list->activated(list->currentIndex());
                    }
                }
                chosen[i] = option;
                expectSameRun();
            }
        }
        dialog->close();
    }
}

TEST_F(NewRunWithTraffic, EveryProtocolAnswersAndTheSeedDecidesTheRun)
{
    ASSERT_GE(services.protocols.size(), 7U);
    for (const auto& protocol : services.protocols) {
        SCOPED_TRACE(protocol.id.toStdString());
        const auto first = play(protocol.id, common::run::PlaybackController::paceCount - 2);
        ASSERT_FALSE(HasFailure());
        EXPECT_EQ(play(protocol.id, common::run::PlaybackController::paceCount - 3), first);
    }
}

TEST_F(NewRunWithTraffic, ItPlaysInRealTimeUnlessTheUserChoseASpeed)
{
    auto& canvas = *window.findChild<panels::timeline::Canvas*>();
    window.startPage().show();
    play("load_balancer", common::run::PlaybackController::defaultPace);
    EXPECT_EQ(run.snapshot().pace.factor, 1);
    EXPECT_TRUE(canvas.showsOverview());
    EXPECT_EQ(window.focusWidget(), &canvas) << "Space must not press a button of the start page";
    ASSERT_TRUE(window.startPage().startScenario("cluster raft\n"));
    EXPECT_EQ(transport.pace(), common::run::PlaybackController::defaultPace);
    play("load_balancer", common::run::PlaybackController::realPace + 1);
    EXPECT_EQ(run.snapshot().pace.factor, 2);
}

TEST_F(NewRunWithTraffic, OneDragOfTheSliderChangesOnlyTheRate)
{
    play("raft", common::run::PlaybackController::defaultPace);
    auto& slider = *window.findChild<QSlider*>("trafficRate");
    EXPECT_TRUE(slider.isEnabled());
    const auto before = slider.value();
    const auto text = [&] { return run.session().toScenarioText().value(); };
    slider.setSliderDown(true);
    slider.setSliderPosition(before + 1);
    slider.setSliderPosition(before + 3);
    slider.setSliderDown(false);
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return slider.parentWidget()->findChild<QLabel*>()->text() == "100 requests/s"; }));
    EXPECT_THAT(text(), testing::HasSubstr("load loop=open rate=100/s arrivals=even keys=8"));
    EXPECT_THAT(text(), testing::Not(testing::HasSubstr("rate=50/s")));
    run.session().undo();
    run.pollSoon();
    EXPECT_TRUE(testing_support::waitUntil([&] { return slider.value() == before; }));
    run.act("load stop");
    EXPECT_TRUE(testing_support::waitUntil([&] { return !slider.isEnabled(); }));
}

TEST_F(NewRunWithTraffic, AScenarioWithOtherLinesStillPausesAtItsEnd)
{
    transport.setPace(common::run::PlaybackController::paceCount - 2);
    ASSERT_TRUE(
        window.startPage().startScenario("cluster raft nodes=3\nrun 10ms\nload rate=20/s\n"));
    EXPECT_TRUE(testing_support::waitUntil(
        [&] { return run.snapshot().status.kind == session::Status::Kind::Over; }));
}

class NewRunForMessages : public NewRunWithTraffic
{
protected:
    pages::start::NewRunDialog& ask(const QString& protocol)
    {
        window.actions()["newRun"]->trigger();
        auto& dialog = *window.findChildren<pages::start::NewRunDialog*>().back();
        dialog.selectProtocol(protocol);
        return dialog;
    }

    static void choose(QDialog& dialog, const QString& setting, const QString& label)
    {
        auto& list = *dialog.findChild<QComboBox*>("main." + setting);
        const int index = list.findText(label, Qt::MatchContains | Qt::MatchCaseSensitive);
        ASSERT_GE(index, 0) << label.toStdString();
        list.setCurrentIndex(index);
        emit list.activated(index);
    }

    static void pressRun(QDialog& dialog)
    {
        for (auto* button : dialog.findChildren<QPushButton*>()) {
            if (button->text() == "&Run") {
                button->click();
            }
        }
    }

    /// Returns true once the nodes have exchanged a message that is no heartbeat.
    [[nodiscard]] bool hasMessageToWatch() const
    {
        for (EventId id(1); run.hasEvent(id); ++id.value) {
            const auto& event = (*run.trace())[id];
            if (event.kind == trace::Kind::Deliver && !isClient(event.node) && !isClient(event.peer)
                && render::voiceOf(*run.trace(), event.cause) != node::Voice::Routine) {
                return true;
            }
        }
        return false;
    }
};

TEST_F(NewRunForMessages, IsTheDefaultAndShowsMessagesAtTheLessonsPace)
{
    using common::run::PlaybackController;
    const auto& canvas = *window.findChild<panels::timeline::Canvas*>();
    window.findChild<panels::timeline::Canvas*>()->showOverview();
    for (const auto* protocol : {"raft", "two_phase_commit"}) {
        SCOPED_TRACE(protocol);
        transport.setPace(PlaybackController::realPace + 1);
        pressRun(ask(protocol));
        ASSERT_TRUE(testing_support::waitUntil([&] { return hasMessageToWatch(); }));
        EXPECT_EQ(run.trace()->about().card.id, protocol);
        EXPECT_EQ(transport.pace(), PlaybackController::defaultPace);
        EXPECT_TRUE(transport.isPlaying());
        EXPECT_FALSE(canvas.showsOverview());
        EXPECT_EQ(run.trace()->about().clients.size(), 4U);
        EXPECT_THAT(run.trace()->about().scenario, testing::Not(testing::HasSubstr("load")));
    }
}

TEST_F(NewRunForMessages, EveryTextbookChoiceRunsAndSendsMessages)
{
    int choices = 0;
    for (const auto& protocol : services.protocols) {
        for (const auto& field : protocol.mainFields) {
            for (const auto& option : field.options) {
                SCOPED_TRACE((protocol.id + ": " + option.label).toStdString());
                settings.setNewRun({});
                auto& dialog = ask(protocol.id);
                if (option.label.contains("geography")) {
                    dialog.findChild<QComboBox*>("regions")->setCurrentText("Three continents");
                }
                choose(dialog, field.setting, option.label);
                pressRun(dialog);
                ASSERT_FALSE(dialog.isVisible());
                transport.setPace(common::run::PlaybackController::realPace + 1);
                ASSERT_TRUE(testing_support::waitUntil([&] { return hasMessageToWatch(); }));
                for (const auto& [name, value] : option.values) {
                    EXPECT_EQ(
                        describe::toText(*run.trace()->about().parameters.find(name.toStdString())),
                        value.toStdString());
                }
                ++choices;
            }
        }
    }
    EXPECT_GE(choices, 32);
}

TEST_F(NewRunForMessages, AChoiceWritesOnlyItsSettingsAndFollowsTheTable)
{
    auto& dialog = ask("raft");
    choose(dialog, "preVote", "Raft paper");
    const auto words = [&] {
        std::vector<std::string> all;
        for (const auto& word : dialog.scenario().section(u'\n', 0, 0).split(u' ').mid(3)) {
            all.push_back(word.toStdString());
        }
        return all;
    };
    using testing::UnorderedElementsAre;
    EXPECT_THAT(words(),
                UnorderedElementsAre("preVote=false", "checkQuorum=false", "maxBatch=1", "window=1",
                                     "clients=4"));
    const auto& more = *dialog.findChild<QToolButton*>("moreSettings");
    EXPECT_FALSE(more.text().contains("changed"));
    auto& table = dialog.settingsTable();
    const auto& model = *table.model();
    table.item(model.match(model.index(0, 0), Qt::UserRole, "window").front().row(), 1)
        ->setText("2");
    EXPECT_EQ(dialog.findChild<QComboBox*>("main.preVote")->currentIndex(), -1);
    EXPECT_TRUE(more.text().contains("1 changed")) << more.text().toStdString();
    choose(dialog, "preVote", "With pre-vote");
    const auto plan =
        preparePlan(scenario::parser::parseScenario(dialog.scenario().toStdString()).value())
            .value();
    const auto usual = preparePlan(scenario::parser::parseScenario("cluster raft").value()).value();
    EXPECT_EQ(describe::toText(plan->about.parameters), describe::toText(usual->about.parameters));

    dialog.selectProtocol("replication");
    choose(dialog, "strategy", "asynchronous");
    EXPECT_THAT(
        words(),
        UnorderedElementsAre("acknowledge=async", "reads=any", "guarantees=none", "clients=4"));
    EXPECT_TRUE(dialog.scenario().endsWith("\nat 20ms request put x 1\n"));
    choose(dialog, "strategy", "Chain");
    dialog.findChild<QCheckBox*>("firstRequest")->click();
    EXPECT_EQ(dialog.scenario(), "cluster replication seed=1 strategy=chain clients=4\n");

    dialog.selectProtocol("load_balancer");
    dialog.findChild<QLineEdit*>("main.weights")->selectAll();
    QTest::keyClicks(dialog.findChild<QLineEdit*>("main.weights"), "5 1 1");
    pressRun(dialog);
    EXPECT_TRUE(dialog.findChild<QLineEdit*>("main.weights")->property("wrong").toBool());
    QTest::keyClicks(dialog.findChild<QLineEdit*>("main.weights"), " 1");
    EXPECT_TRUE(dialog.scenario().contains(R"(weights="5 1 1 1")"));

    dialog.selectProtocol("saga");
    EXPECT_FALSE(dialog.scenario().contains("script="));
    dialog.findChild<QRadioButton*>("underLoad")->click();
    EXPECT_TRUE(dialog.scenario().contains("seats=1000000"));
}

TEST_F(NewRunForMessages, ManualSteppingBeginsWithoutARequest)
{
    auto& dialog = ask("paxos");
    choose(dialog, "mode", "Single-value");
    EXPECT_TRUE(dialog.scenario().endsWith("request propose blue\n"));
    EXPECT_FALSE(dialog.findChild<QCheckBox*>("firstRequest")->isHidden());
    dialog.findChild<QCheckBox*>("manualStepping")->click();
    EXPECT_TRUE(dialog.findChild<QCheckBox*>("firstRequest")->isHidden());
    pressRun(dialog);
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return run.snapshot().status.kind == session::Status::Kind::Manual; }));
    EXPECT_TRUE(transport.isManual());
    EXPECT_THAT(run.trace()->about().scenario, testing::Not(testing::HasSubstr("request")));
}

TEST_F(NewRunForMessages, TheMainFormIsChinese)
{
    const QLocale before;
    QLocale::setDefault(QLocale("zh_CN"));
    common::run::ProtocolTranslations::setFolder(LIGHTCONE_SOURCE_DIR "/resources/scenarios");
    for (auto protocol : services.protocols) {
        const auto english = protocol.mainFields;
        prepareMainFields(protocol);
        for (std::size_t i = 0; i < english.size(); ++i) {
            EXPECT_NE(protocol.mainFields[i].label, english[i].label);
            for (std::size_t k = 0; k < english[i].options.size(); ++k) {
                EXPECT_NE(protocol.mainFields[i].options[k].label, english[i].options[k].label);
            }
        }
    }
    common::run::ProtocolTranslations::setFolder({});
    QLocale::setDefault(before);
}

TEST_F(NewRunForMessages, AProtocolWithoutAValidFormGetsOneFromItsCard)
{
    ASSERT_TRUE(QDir(folder.path()).mkdir("saga"));
    for (const auto* text : {"", "{", R"({"fields": [{"setting": "colour"}]})"}) {
        QFile file(folder.filePath("saga/new_run.json"));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write(text) >= 0 && file.flush());
        pages::start::NewRunDialog dialog({pages::start::protocolOfCard(
            node::findProtocol("saga")->card(), node::valuesText, folder.path())});
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        choose(dialog, "mode", "choreographed");
        EXPECT_THAT(dialog.scenario().toStdString(),
                    testing::AllOf(testing::HasSubstr("mode=choreographed"),
                                   testing::HasSubstr("request start trip")));
    }
}

} // namespace
} // namespace lightcone::window
