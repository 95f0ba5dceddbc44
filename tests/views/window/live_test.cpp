#include "tests/engine/live/loopback.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/connect/connect_dialog.h"
#include "views/connect/health_dialog.h"

namespace lightcone::window {

namespace {

/// A window, and three real nodes on the window's thread.
class RealNodes : public Opened
{
protected:
    RealNodes()
    {
        services.connect = session::connect;
        QObject::connect(&pump, &QTimer::timeout, &pump, [this] { io.poll(); });
        pump.start(1);
    }

    void connectWindow()
    {
        session::ConnectPlan plan;
        plan.addresses = {cluster.members.front().control};
        window.actions()["connect"]->trigger();
        emit window.findChild<connecting::ConnectDialog*>()->wanted(plan);
    }

    bool healthSays(const char* label, const char* part)
    {
        const auto* dialog = window.findChild<connecting::HealthDialog*>();
        return dialog != nullptr && testing_support::waitUntil([&] {
                   return dialog->findChild<QLabel*>(label)->text().contains(part);
               });
    }

    boost::asio::io_context io;
    live::testing::Loopback cluster{io, {"raft", {{"nodes", "3"}}}};
    QTimer pump;
    MainWindow window{WindowContext{theme, cursor, run, transport, settings, services}};
};

TEST_F(RealNodes, TheirHealthIsShownAndTheirRunIsWorthSaving)
{
    connectWindow();
    EXPECT_TRUE(testing_support::waitUntil(
        [&] { return window.findChild<FileCommands*>()->hasUnsavedWork(); }));
    window.actions()["health"]->trigger();
    EXPECT_TRUE(healthSays("verdict", "is healthy"));
    cluster.stop(NodeId(1));
    EXPECT_TRUE(healthSays("problems", "n1 is not reached"));
}

TEST_F(RealNodes, AnotherBuildOffersStatusAndRequests)
{
    services.connect = [](const session::ConnectPlan&, const Progress&) {
        return Result<std::unique_ptr<session::Session>>(
            fail("its nodes run an incompatible build of raft"));
    };
    connectWindow();
    ASSERT_TRUE(healthSays("verdict", "has led"));
    const auto* dialog = window.findChild<connecting::HealthDialog*>();
    dialog->findChild<QLineEdit*>()->setText("get x");
    dialog->findChild<QPushButton*>()->click();
    EXPECT_TRUE(healthSays("answer", "notFound"));
}

} // namespace

} // namespace lightcone::window
