#include "engine/core/output_file.h"
#include "engine/describe/codec.h"
#include "engine/explain/episodes/episode.h"
#include "engine/real/cluster/admin/admin.h"
#include "engine/real/cluster/admin/control_client.h"
#include "engine/session/native/open.h"
#include "engine/trace/event_text.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/protocol_translations.h"
#include "views/dialogs/connect/connect_dialog.h"
#include "views/dialogs/connect/health_dialog.h"
#include "views/dialogs/connect/recorder_dialog.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/dialogs/exports/offers.h"
#include "views/panels/timeline/canvas.h"
#include "views/window/commands/opening/live_commands.h"
#include "views/window/live_run_monitor.h"
#include "views/window/stage/injected_faults_button.h"

#include <QKeyEvent>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <gmock/gmock.h>

#include <future>

namespace lightcone::window {

namespace {

/// A window, and three real nodes on the window's thread.
class RealNodes : public Opened
{
protected:
    RealNodes()
    {
        services.connect = real::cluster::connect;
        QObject::connect(&pump, &QTimer::timeout, &pump, [this] { io.poll(); });
        pump.start(1);
    }

    void connectWindow(real::cluster::ConnectPlan plan = {})
    {
        plan.addresses = {cluster.members.front().control};
        window.actions()["connect"]->trigger();
        emit window.findChild<dialogs::connect::ConnectDialog*>()->connectRequested(plan);
    }

    bool healthSays(const char* label, const char* part)
    {
        const auto* dialog = window.findChild<dialogs::connect::HealthDialog*>();
        return dialog != nullptr && testing_support::waitUntil([&] {
                   return dialog->findChild<QLabel*>(label)->text().contains(part);
               });
    }

    boost::asio::io_context io;
    real::cluster::testing::Loopback cluster{io, {"raft", {{"nodes", "3"}}, true}};
    QTimer pump;
    MainWindow window{WindowContext{theme, cursor, run, transport, settings, services}};
};

TEST_F(RealNodes, ACrashThatTheWindowCannotRepairIsConfirmedFirst)
{
    connectWindow();
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return run.trace() && !run.session().whyNot("crash n2"); }));
    int questions = 0;
    QTimer answer;
    QObject::connect(&answer, &QTimer::timeout, &answer, [&] {
        if (auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
            ++questions;
            box->button(QMessageBox::Cancel)->click();
        }
    });
    answer.start(1);
    QSignalSpy accepted(&run, &common::run::RunView::actAccepted);
    run.act("crash n2");
    EXPECT_EQ(questions, 1);
    EXPECT_EQ(accepted.size(), 0);
    run.act("cut n1 n2");
    EXPECT_EQ(questions, 1);
    EXPECT_EQ(accepted.size(), 1);
}

TEST_F(RealNodes, TheirHealthIsShownAndTheirRunIsWorthSaving)
{
    connectWindow();
    EXPECT_TRUE(testing_support::waitUntil(
        [&] { return window.findChild<FileCommands*>()->hasUnsavedWork(); }));
    window.actions()["health"]->trigger();
    EXPECT_TRUE(healthSays("verdict", "is healthy"));
    cluster.stop(NodeId(1));
    EXPECT_TRUE(healthSays("problems", "n1 is not reached"));
    const QLocale before;
    QLocale::setDefault(QLocale(QStringLiteral("zh_CN")));
    common::run::ProtocolTranslations::setFolder(
        QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios"));
    EXPECT_TRUE(healthSays("problems", "无法连上 n1"));
    common::run::ProtocolTranslations::setFolder({});
    QLocale::setDefault(before);
}

TEST_F(RealNodes, APausedViewIsThePastButItsExportAndItsEndAreTheLatestEvent)
{
    window.show();
    connectWindow();
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return run.episodeLog() && !run.episodeLog()->status.leaders.empty(); }));
    const auto shows = [&](const char* text) {
        return std::ranges::any_of(window.findChildren<QLabel*>(), [&](const QLabel* label) {
            return label->isVisible() && label->text() == text;
        });
    };
    window.actions()["stepBack"]->trigger();
    ASSERT_TRUE(testing_support::waitUntil([&] { return shows("AT THE PAUSE"); }));
    const auto cursorBefore = cursor.event();
    for (const auto* command : {"export", "toEnd"}) {
        ASSERT_TRUE(testing_support::waitUntil(
            [&] { return run.trace()->size() > run.eventCount() + 20; }));
        const auto recorded = run.trace()->size();
        EXPECT_EQ(cursor.event(), cursorBefore);
        window.actions()[command]->trigger();
        EXPECT_GE(run.eventCount(), recorded) << command;
    }
    EXPECT_EQ(cursor.event().value, run.eventCount());
    EXPECT_FALSE(shows("NOW"));
}

TEST_F(RealNodes, LinksHealWithoutAnErrorWhileANodeIsDown)
{
    connectWindow();
    const auto countOf = [&](session::LiveNode::State state) {
        return std::ranges::count(run.snapshot().nodes, state, &session::LiveNode::state);
    };
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return countOf(session::LiveNode::State::Connected) == 3; }));
    run.act("cut n1 n2");
    cluster.stop(NodeId(3));
    ASSERT_TRUE(testing_support::waitUntil([&] {
        return countOf(session::LiveNode::State::Ended) == 1 && !run.snapshot().injected.empty();
    }));
    run.act("heal");
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.snapshot().injected.empty(); }));
    EXPECT_EQ(run.snapshot().problem, "");
}

TEST_F(RealNodes, DeletedDataIsAnAlarm)
{
    window.show(); // a hidden list of episodes is not filled
    connectWindow();
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return run.episodeLog() && !run.episodeLog()->status.leaders.empty(); }));
    std::filesystem::remove_all(cluster.directory.path);
    for (const auto* text :
         {"connected · alarms: ", "There is no leader.", "was deleted or moved"}) {
        EXPECT_TRUE(testing_support::waitUntil([&] {
            return std::ranges::any_of(window.findChildren<QLabel*>(), [&](const QLabel* label) {
                return label->text().contains(text);
            });
        })) << text;
    }
}

TEST_F(RealNodes, AnotherBuildOffersStatusAndRequests)
{
    services.connect = [](const real::cluster::ConnectPlan&, const Progress&) {
        return Result<std::unique_ptr<session::Session>>(
            Error{.message = "another build", .code = Error::Code::IncompatibleBuild});
    };
    connectWindow();
    ASSERT_TRUE(healthSays("verdict", "has been the leader"));
    const auto* dialog = window.findChild<dialogs::connect::HealthDialog*>();
    dialog->findChild<QLineEdit*>()->setText("get x");
    dialog->findChild<QPushButton*>()->click();
    EXPECT_TRUE(healthSays("answer", "notFound"));
}

TEST_F(RealNodes, AClusterFileConnectsAndLeavingOffersToHeal)
{
    auto& host = cluster.daemons.at(NodeId(2))->host();
    ASSERT_TRUE(host.injectFault(faults::network::Pause{NodeId(2)}, "ann", "pause n2"));
    const auto file = folder.filePath("cluster.toml");
    ASSERT_TRUE(writeFile(file.toStdString(),
                          "[[member]]\nname = 'n1'\ncontrol = '" + cluster.members.front().control
                              + "'\n"));
    window.open(file);
    ASSERT_TRUE(testing_support::waitUntil([&] {
        return !window.findChild<InjectedFaultsButton*>()->isHidden()
            && run.snapshot().nodes[0].whyNoFaults.empty();
    }));
    QStringList asked;
    QObject::connect(&pump, &QTimer::timeout, &pump, [&] {
        if (auto* box = window.findChild<QMessageBox*>(); box != nullptr && box->isVisible()) {
            asked << box->text();
            box->button(asked.size() == 1 ? QMessageBox::Yes : QMessageBox::Discard)->click();
        }
    });
    EXPECT_TRUE(window.close());
    pump.stop();
    EXPECT_TRUE(asked.value(0).contains("pause n2 (by ann)"));
    EXPECT_FALSE(host.paused());
}

TEST_F(RealNodes, TheWindowSaysWhenItOnlyPollsOrIsBehind)
{
    connectWindow({.maxStateBytes = 1});
    EXPECT_TRUE(testing_support::waitUntil([&] {
        return run.episodeLog() && !run.episodeLog()->status.leaders.empty()
            && std::ranges::any_of(window.findChildren<QLabel*>(), [](const auto* label) {
                   return label->text().contains("without messages or checks");
               });
    }));
    auto late = run.snapshot();
    late.following = {.lag = std::chrono::seconds(23)};
    EXPECT_TRUE(common::run::EventFormatter::statusText(late).startsWith("23 s behind"));
}

TEST_F(RealNodes, TheFooterPromisesFaultsOnlyWhileANodeTakesThem)
{
    const auto says = [&](const char* text) {
        return testing_support::waitUntil([&] {
            return std::ranges::any_of(window.findChildren<QLabel*>(), [&](const auto* label) {
                return label->text().contains(text);
            });
        });
    };
    connectWindow();
    EXPECT_TRUE(says("faults act on the real nodes"));
    for (const auto node : {1U, 2U, 3U}) {
        cluster.stop(NodeId(node));
    }
    EXPECT_TRUE(says("no node accepts injected faults"));
}

TEST_F(RealNodes, TheirExportsArePrivate)
{
    connectWindow();
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.isOpen() && run.eventCount() > 0; }));
    const QTemporaryDir files;
    const dialogs::exports::ExportOfferFactory make(theme, run);
    for (const auto& offer :
         {make.eventsOffer(), make.handoutOffer([] { return render::SvgOptions(); })}) {
        dialogs::exports::ExportDialog dialog(theme, run, {offer}, std::nullopt, nullptr);
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        const QSignalSpy written(&dialog, &dialogs::exports::ExportDialog::written);
        const auto path = files.filePath("export." + offer.formats.front().extension);
        dialog.findChildren<QLineEdit*>().back()->setText(path);
        const auto buttons = dialog.findChildren<QPushButton*>();
        auto* write = *std::ranges::find_if(buttons, &QPushButton::isDefault);
        ASSERT_TRUE(testing_support::waitUntil([&] { return write->isEnabled(); }));
        write->click();
        ASSERT_TRUE(testing_support::waitUntil([&] { return !written.isEmpty(); }));
        EXPECT_EQ(std::filesystem::status(path.toStdString()).permissions(),
                  std::filesystem::perms(0600));
    }
}

TEST_F(RealNodes, TrafficIsOneSwitch)
{
    connectWindow();
    auto* traffic = window.actions()["traffic"];
    ASSERT_TRUE(testing_support::waitUntil([&] { return traffic->isEnabled(); }));
    traffic->trigger();
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return run.linearizability() && run.linearizability()->operations > 10; }));
    EXPECT_TRUE(traffic->isChecked());
    forEach(*run.trace(), EventId(1), EventId(run.eventCount()),
            [](EventId, const trace::Event& event) {
                if (event.kind == trace::Kind::Request) {
                    EXPECT_THAT(event.payload->describe().find("key")->asText(),
                                testing::StartsWith("lightcone-traffic-"))
                        << "the cluster's own keys stay";
                }
            });
    traffic->trigger();
    EXPECT_TRUE(testing_support::waitUntil([&] {
        return !traffic->isChecked() && run.episodeLog()
            && run.episodeLog()->status.service
            == explain::episodes::ClusterStatus::Availability::Idle;
    }));
}

TEST_F(RealNodes, AnEpisodeOutlivesItsEvents)
{
    connectWindow({.watch = {.maxEvents = 400}});
    ASSERT_TRUE(testing_support::waitUntil([&] {
        return run.episodeLog() && !run.episodeLog()->status.leaders.empty()
            && !run.whyCannotAct("cut n1 n2", EventId(run.eventCount()));
    }));
    run.act("cut n1 n2");
    EXPECT_TRUE(testing_support::waitUntil([&] {
        return run.episodeLog()
            && std::ranges::any_of(run.episodeLog()->episodes, [](const auto& each) {
                   return each.kind == explain::episodes::EpisodeKind::Fault && each.dropped;
               });
    }));
}

TEST_F(RealNodes, TheWindowFollowsARunThatIsShortened)
{
    connectWindow({.watch = {.maxEvents = 120}});
    EXPECT_TRUE(testing_support::waitUntil([&] {
        return dialogs::connect::watchOf(run)->recorderStatus().truncations >= 3 && run.state()
            && run.state()->event.value == run.eventCount();
    }));
    EXPECT_TRUE(cursor.followsEnd());
}

TEST_F(RealNodes, TheWindowShowsANewMemberAndKeepsItsPlace)
{
    connectWindow();
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.eventCount() > 20; }));
    cursor.setEvent(EventId(10), (*run.trace())[EventId(10)].at);
    const QSignalSpy startsOver(&run, &common::run::RunView::opened);
    const auto reported =
        std::async(std::launch::async, [control = cluster.members.front().control] {
            const real::cluster::Roster roster{{{NodeId(4), "n4", "127.0.0.1:1", "127.0.0.1:1"}}};
            real::cluster::AdminClient({{}, {}, real::cluster::explorersHello("test", {}, {})})
                .sendToAll({control}, real::cluster::ChangeRoster{1, roster},
                           std::chrono::seconds(30));
        });
    ASSERT_TRUE(testing_support::waitUntil([&] {
        return common::run::EventFormatter::statusText(run.snapshot())
            .contains("3 of 4 nodes connected");
    }));
    EXPECT_EQ(run.trace()->about().members.size(), 4U);
    EXPECT_EQ(startsOver.size(), 1);
    EXPECT_EQ(cursor.event(), EventId(10));
}

TEST_F(RealNodes, TheCursorStaysOnItsEventWhenLateInputsRebuildTheRun)
{
    connectWindow();
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.eventCount() > 20; }));
    pump.stop();
    // The nodes log these inputs now, but send them only when they run again.
    Bytes request;
    describe::encode(describe::parse(cluster.protocol->card().request, "get x").value(), request);
    for (const auto& [id, daemon] : cluster.daemons) {
        ASSERT_TRUE(daemon->host().submitOrQueue({clientId(id.value), 1}, request,
                                                 [](node::Answer, const Bytes&) { }));
    }
    const auto textAt = [&](EventId id) { return trace::textOf((*run.trace())[id]); };
    ASSERT_TRUE(
        QTest::qWaitFor([&] { return textAt(EventId(run.eventCount())).ends_with(']'); }, 60'000));
    const auto before = run.trace();
    const EventId alarm(run.eventCount());
    const auto text = textAt(alarm);
    cursor.setEvent(alarm, (*before)[alarm].at);
    pump.start(1);
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.trace() != before; }));
    EXPECT_NE(textAt(alarm), text) << "the late inputs belong before the alarm";
    EXPECT_NE(cursor.event(), alarm);
    EXPECT_EQ(textAt(cursor.event()), text);
}

TEST_F(RealNodes, ALessonAfterThemHasItsOwnScale)
{
    const auto& scale = window.findChild<panels::timeline::Canvas*>()->scale();
    const auto first = scale.nanosecondsPerPixel;
    connectWindow();
    ASSERT_TRUE(testing_support::waitUntil([&] { return scale.nanosecondsPerPixel > first; }));
    run.open(session::openScenario("cluster raft\n").value());
    EXPECT_LE(scale.nanosecondsPerPixel, first);
}

TEST_F(RealNodes, TheWindowRestsUntilAKeyIsPressed)
{
    connectWindow();
    LiveRunMonitor watch(run, cursor, nullptr, std::chrono::milliseconds(1));
    EXPECT_TRUE(testing_support::waitUntil(
        [&] { return watch.attention() == session::UserActivity::Away; }));
    QKeyEvent key(QEvent::KeyPress, Qt::Key_Shift, {});
    QCoreApplication::sendEvent(&window, &key);
    EXPECT_EQ(watch.attention(), session::UserActivity::Present);
}

TEST_F(RealNodes, ATriggerKeepsAFileAndACrashIsOfferedAgain)
{
    services.recorderFolder = folder.filePath("flights");
    services.open = [](const std::string& path, const Progress&) {
        return session::openFile(path);
    };
    connectWindow();
    window.actions()["flightRecorder"]->trigger();
    const auto* dialog = window.findChild<dialogs::connect::RecorderDialog*>();
    for (auto* seconds : dialog->findChildren<QSpinBox*>()) {
        seconds->setValue(0);
    }
    const auto set = [&](const char* query) {
        dialog->findChild<QLineEdit*>("query")->setText(query);
        dialog->findChild<QPushButton*>("set")->click();
    };
    set("n1.trem > 0");
    EXPECT_TRUE(dialog->findChild<QLabel*>("fieldError")->text().contains("trem"));
    set("n1.term > 0");
    const auto* watch = dialogs::connect::watchOf(run);
    ASSERT_TRUE(
        testing_support::waitUntil([&] { return !watch->recorderStatus().capturedFiles.empty(); }));

    const auto recording = watch->recorderStatus().capturedFiles[0].parent_path();
    std::filesystem::copy(recording, recording.parent_path() / "crashed");
    run.open(nullptr);
    QTimer::singleShot(
        0, &window, [&] { window.findChild<QMessageBox*>()->button(QMessageBox::Yes)->click(); });
    window.findChild<LiveCommands*>()->offerInterruptedRecording();
    EXPECT_TRUE(run.isRecorded());
    EXPECT_GT(run.eventCount(), 0U);
}

} // namespace

} // namespace lightcone::window
