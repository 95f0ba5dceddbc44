// The dialog "New run" with traffic, for every protocol.

#include "engine/node/catalog.h"
#include "engine/session/saving/session_metadata.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/panels/timeline/canvas.h"

#include <QLabel>
#include <QSlider>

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
            const auto id = QString::fromStdString(protocol->card().id);
            services.protocols.push_back({id, id, {}, {}});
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
        dialog->findChild<QCheckBox*>()->setChecked(true);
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
    EXPECT_FALSE(slider.parentWidget()->isHidden());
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
    EXPECT_TRUE(testing_support::waitUntil([&] { return slider.parentWidget()->isHidden(); }));
}

TEST_F(NewRunWithTraffic, AScenarioWithOtherLinesStillPausesAtItsEnd)
{
    transport.setPace(common::run::PlaybackController::paceCount - 2);
    ASSERT_TRUE(
        window.startPage().startScenario("cluster raft nodes=3\nrun 10ms\nload rate=20/s\n"));
    EXPECT_TRUE(testing_support::waitUntil(
        [&] { return run.snapshot().status.kind == session::Status::Kind::Over; }));
}

} // namespace
} // namespace lightcone::window
