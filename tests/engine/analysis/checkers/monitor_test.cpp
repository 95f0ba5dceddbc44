#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/node/hosted.h"
#include "engine/node/protocol.h"

#include <gtest/gtest.h>

#include <memory>
#include <utility>

namespace lightcone::analysis::checkers {
namespace {

/// Holds for a number of steps, then fails at each.
struct FailsLater
{
    int left;
    std::optional<std::string> observe(const node::Observation& observation)
    {
        return left-- > 0 ? std::nullopt
                          : std::optional("lost at " + std::to_string(observation.event.value));
    }
};

struct Memory : FailsLater
{
    static constexpr bool needsWholeRun = true;
};

class TwoInvariants final : public node::Protocol
{
public:
    [[nodiscard]] const node::Card& card() const override { return m_card; }
    [[nodiscard]] Result<node::SetupPtr> setup(const describe::Value&) const override
    {
        return node::SetupPtr{};
    }
    [[nodiscard]] std::unique_ptr<node::Node> makeNode(NodeId, const node::SetupPtr&) const override
    {
        return nullptr;
    }
    [[nodiscard]] std::unique_ptr<node::Disk> makeDisk() const override { return nullptr; }
    [[nodiscard]] std::vector<std::unique_ptr<node::Invariant>>
    invariants(const node::SetupPtr&) const override
    {
        std::vector<std::unique_ptr<node::Invariant>> all;
        all.push_back(std::make_unique<node::HostedInvariant<Memory>>(
            node::InvariantCard{"long", "", ""}, Memory{{5}}));
        all.push_back(std::make_unique<node::HostedInvariant<FailsLater>>(
            node::InvariantCard{"short", "", ""}, FailsLater{2}));
        return all;
    }
    [[nodiscard]] Result<std::unique_ptr<node::Node>>
    restoreNode(NodeId, const node::SetupPtr&, const describe::Value&) const override
    {
        return fail("not here");
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>>
    restoreDisk(const describe::Value&) const override
    {
        return fail("not here");
    }
    [[nodiscard]] Result<std::unique_ptr<node::Disk>> disk(BytesView) const override
    {
        return fail("not here");
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole,
                                                   const describe::Value&) const override
    {
        return fail("not here");
    }
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole, BytesView) const override
    {
        return fail("not here");
    }

private:
    node::Card m_card;
};

node::Observation stepAt(std::uint64_t event)
{
    node::Observation observation;
    observation.event = EventId(event);
    return observation;
}

TEST(Monitor, TellsTheFirstStepThatBrokeEach)
{
    const TwoInvariants protocol;
    InvariantMonitor monitor(protocol, nullptr);
    EXPECT_TRUE(monitor.observe(stepAt(1)).empty());
    EXPECT_TRUE(monitor.observe(stepAt(2)).empty());
    EXPECT_FALSE(monitor.anyViolated());
    EXPECT_EQ(monitor.observe(stepAt(7)), std::vector<std::size_t>{1});
    EXPECT_TRUE(monitor.anyViolated());
    EXPECT_EQ(monitor.checkAt(1).verdict.event, EventId(7));
    EXPECT_EQ(monitor.checkAt(1).verdict.text, "lost at 7");
    monitor.setRecordedEvent(1, EventId(9));
    EXPECT_EQ(monitor.checkAt(1).recorded, EventId(9));
    // Only once, and the other invariant continues.
    EXPECT_TRUE(monitor.observe(stepAt(10)).empty());
    EXPECT_TRUE(monitor.observe(stepAt(11)).empty());
    EXPECT_EQ(monitor.observe(stepAt(12)), std::vector<std::size_t>{0});
    EXPECT_EQ(monitor.checkAt(1).verdict.event, EventId(7));
}

TEST(Monitor, InvariantsThatNeedTheWholeRunStopAfterAGap)
{
    const TwoInvariants protocol;
    InvariantMonitor monitor(protocol, nullptr);
    EXPECT_EQ(monitor.suspend("n2 was killed"), std::vector<std::size_t>{0});
    monitor.setRecordedEvent(0, EventId(4));
    EXPECT_EQ(monitor.checkAt(0).verdict.text, "n2 was killed");
    EXPECT_EQ(monitor.checkAt(0).recorded, EventId(4));
    EXPECT_TRUE(monitor.checkAt(1).verdict.isVacuous()) << "it waits for its first step";
    EXPECT_TRUE(monitor.suspend("n3 was killed").empty()) << "it was told already";
    EXPECT_EQ(monitor.checkAt(0).verdict.text, "n2 was killed");
    monitor.resumeAfterGap(protocol, nullptr);
    InvariantMonitor copy(monitor);
    for (std::uint64_t event = 5; event < 20; ++event) {
        copy.observe(stepAt(event));
    }
    EXPECT_FALSE(copy.checkAt(0).verdict.isViolated()) << "it would have been after five steps";
    EXPECT_EQ(copy.checkAt(1).verdict.event, EventId(7)) << "the other is judged all the same";
}

TEST(Monitor, ViolationSurvivesLaterGaps)
{
    const TwoInvariants protocol;
    InvariantMonitor monitor(protocol, nullptr);
    for (std::uint64_t event = 1; event < 10; ++event) {
        monitor.observe(stepAt(event));
    }
    EXPECT_TRUE(monitor.suspend("n2 was killed").empty());
    EXPECT_EQ(monitor.checkAt(0).verdict.event, EventId(6));
    EXPECT_EQ(monitor.checkAt(0).verdict.text, "lost at 6");
}

TEST(Monitor, CopyContinuesIndependently)
{
    const TwoInvariants protocol;
    InvariantMonitor monitor(protocol, nullptr);
    monitor.observe(stepAt(1));
    InvariantMonitor copy(monitor);
    copy.observe(stepAt(2));
    EXPECT_EQ(copy.observe(stepAt(3)).size(), 1U);
    EXPECT_FALSE(monitor.anyViolated());
    EXPECT_TRUE(monitor.observe(stepAt(4)).empty()) << "the copy's steps are not the original's";
    monitor = copy;
    EXPECT_TRUE(monitor.anyViolated());
}

} // namespace
} // namespace lightcone::analysis::checkers
