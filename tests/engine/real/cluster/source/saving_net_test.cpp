#include "engine/session/runner/recording.h"
#include "engine/session/watching/live_saving.h"
#include "tests/engine/real/cluster/source/real_nodes.h"
#include "tests/support/waiting.h"

#include <gtest/gtest.h>

namespace lightcone::session {
namespace {

TEST(LiveSession, SavesWhatWasRecordedDuringAPause)
{
    Nodes nodes({"raft", {{"nodes", "3"}}, true});
    const auto run = real::cluster::connect(nodes.plan(), {}).value();
    const auto live = [&] { return run->snapshot().branches.front(); };
    ASSERT_TRUE(test::comesTrue([&] { return live().events > 100 && !run->whyNot("heal"); }));
    run->pause();
    ASSERT_TRUE(test::comesTrue([&] { return !run->snapshot().running; }));

    const real::cluster::testing::TemporaryDirectory folder;
    const auto file = (folder.path / "run.lightcone").string();
    const auto expectAllSavedBy = [&](const std::function<Result<void>()>& save) {
        const auto recorded = live().trace->size() + 20;
        ASSERT_TRUE(test::comesTrue([&] { return live().trace->size() > recorded + 20; }));
        ASSERT_TRUE(save());
        EXPECT_GT(openRecording(file).value().trace->size(), recorded);
        EXPECT_LT(live().events, recorded) << "the view stays paused";
    };
    expectAllSavedBy([&] { return run->save(file, {}); });
    run->fork(EventId(live().events), "what if");
    ASSERT_TRUE(test::comesTrue([&] { return run->snapshot().current != live().id; }))
        << run->snapshot().problem;
    expectAllSavedBy([&] { return saveLiveBranch(*run, live().id, file, {}); });
}

} // namespace
} // namespace lightcone::session
