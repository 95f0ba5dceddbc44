#include "tests/support/views/fake_session.h"
#include "views/common/run/trace_scoped.h"

#include <QCoreApplication>

#include <gtest/gtest.h>

namespace lightcone::common::run {
namespace {

class ValueOfTrace : public testing::Test
{
protected:
    ValueOfTrace() { view.open(std::make_unique<testing_support::FakeSession>()); }

    void poll()
    {
        view.pollSoon();
        QCoreApplication::processEvents();
    }

    void fork()
    {
        view.session().fork(EventId(8), "shorter");
        poll();
    }

    RunView view;
    TraceScoped<EventId> kept{view};
};

TEST_F(ValueOfTrace, StaysWhileTheTraceGrows)
{
    *kept = EventId(18);
    static_cast<testing_support::FakeSession&>(view.session()).grow(5);
    poll();
    ASSERT_EQ(view.eventCount(), 23U);
    EXPECT_EQ(*kept, EventId(18));
}

TEST_F(ValueOfTrace, IsEmptyBeforeAnybodyHearsOfAnotherTrace)
{
    *kept = EventId(18);
    std::optional<EventId> seen;
    QObject::connect(&view, &RunView::branchChanged, [&] { seen = *std::as_const(kept); });
    fork();
    EXPECT_EQ(seen, EventId{});
    EXPECT_EQ(*kept, EventId{});
    *kept = EventId(8);
    view.open(nullptr);
    EXPECT_EQ(*kept, EventId{});
}

TEST_F(ValueOfTrace, RefusesALateResultOfAnotherTrace)
{
    const auto first = view.trace();
    fork();
    EXPECT_TRUE(kept.setIfCurrent(view.trace(), EventId(3)));
    EXPECT_FALSE(kept.setIfCurrent(first, EventId(18)));
    EXPECT_EQ(*kept, EventId(3));
}

TEST_F(ValueOfTrace, ACommandActsOnlyOnItsOwnTrace)
{
    int calls = 0;
    const auto command = guardedByTrace(view, [&] { ++calls; });
    command();
    fork();
    command();
    EXPECT_EQ(calls, 1);
}

} // namespace
} // namespace lightcone::common::run
