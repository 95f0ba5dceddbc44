#include "tests/support/views/fake_session.h"
#include "views/common/run/run_view.h"

#include <QCoreApplication>
#include <QSignalSpy>
#include <QTest>

#include <gtest/gtest.h>

namespace lightcone::common::run {
namespace {

using testing_support::FakeSession;

struct Opened
{
    Opened()
    {
        auto made = std::make_unique<FakeSession>();
        session = made.get();
        view.open(std::move(made));
    }

    void settle()
    {
        for (int i = 0; i < 5; ++i) {
            view.pollSoon();
            QCoreApplication::processEvents();
        }
    }

    RunView view;
    FakeSession* session = nullptr;
};

TEST(RunView, ReportsNewEvents)
{
    Opened run;
    EXPECT_EQ(run.view.eventCount(), 18U);
    const QSignalSpy grew(&run.view, &RunView::eventsAppended);
    run.session->grow(5);
    run.settle();
    ASSERT_EQ(grew.count(), 1);
    EXPECT_EQ(grew.at(0).at(0).toULongLong(), 19U);
    EXPECT_EQ(grew.at(0).at(1).toULongLong(), 23U);
}

TEST(RunView, HasATimeForAnEventThatIsGone)
{
    Opened run;
    const auto time = (*run.view.trace())[EventId(8)].at;
    run.session->fork(EventId(8), "shorter");
    run.settle();
    EXPECT_TRUE(run.view.hasEvent(EventId(8)));
    EXPECT_EQ(run.view.timeOf(EventId(8)), time);
    EXPECT_FALSE(run.view.hasEvent(EventId(9)));
    EXPECT_EQ(run.view.timeOf(EventId(9)), run.view.now());
    EXPECT_FALSE(run.view.hasEvent({}));
    EXPECT_EQ(run.view.timeOf({}), Instant{});
}

TEST(RunView, FetchesTheStateBeforeTheComparedOne)
{
    Opened run;
    run.view.requestState(EventId(11));
    run.view.requestBeforeState(EventId(10));
    run.settle();
    ASSERT_TRUE(run.view.state());
    EXPECT_EQ(run.view.state()->event, EventId(11));
    ASSERT_TRUE(run.view.beforeState());
    EXPECT_EQ(run.view.beforeState()->event, EventId(10));
}

TEST(RunView, NewerRequestsReplaceOlderOnes)
{
    Opened run;
    run.view.requestState(EventId(3));
    run.view.requestState(EventId(4));
    run.view.requestState(EventId(9));
    run.settle();
    EXPECT_EQ(run.view.state()->event, EventId(9));
}

TEST(RunView, StartsOverOnAnotherBranch)
{
    Opened run;
    run.view.cursor().setEvent(EventId(18), run.view.now());
    run.settle();
    const QSignalSpy changed(&run.view, &RunView::branchChanged);
    QObject::connect(&run.view, &RunView::branchChanged, [&] {
        EXPECT_EQ(run.view.state(), nullptr) << "the state of the other trace";
        EXPECT_EQ(run.view.cursor().event(), EventId(8));
    });
    run.session->fork(EventId(8), "what if");
    run.settle();
    EXPECT_EQ(changed.count(), 1);
    EXPECT_EQ(run.view.eventCount(), 8U);
    ASSERT_TRUE(run.view.state());
    EXPECT_EQ(run.view.state()->event, EventId(8));
}

TEST(RunView, HidesWhatHasNotBeenTold)
{
    Opened run;
    const auto now = run.view.now();
    run.view.hideAfter(EventId(18), now);
    run.session->grow(5);
    run.settle();
    EXPECT_EQ(run.view.eventCount(), 18U);
    EXPECT_EQ(run.view.now(), now);
    const QSignalSpy grew(&run.view, &RunView::eventsAppended);
    run.view.hideAfter(EventId(20), now);
    EXPECT_EQ(run.view.eventCount(), 20U);
    run.view.showAllEvents();
    EXPECT_EQ(run.view.eventCount(), 23U);
    EXPECT_GT(run.view.now(), now);
    EXPECT_EQ(grew.count(), 2);
}

TEST(RunView, AnotherBranchIsShownWhole)
{
    Opened run;
    run.view.hideAfter(EventId(4), run.view.now());
    EXPECT_EQ(run.view.eventCount(), 4U);
    run.session->fork(EventId(8), "what if");
    run.settle();
    EXPECT_EQ(run.view.eventCount(), 8U);
}

TEST(RunView, ReportsErrorsOfActs)
{
    Opened run;
    const QSignalSpy failed(&run.view, &RunView::actFailed);
    run.session->syntaxError = "expected a node's name, found '7'";
    run.view.act("crash 7");
    ASSERT_EQ(failed.count(), 1);
    EXPECT_EQ(failed.at(0).at(0).toString(), "expected a node's name, found '7'");
}

TEST(RunView, ActsAtTheEndByDefault)
{
    Opened run;
    run.view.act("crash n3");
    run.view.act("crash n2", EventId(7));
    ASSERT_EQ(run.session->log.size(), 2U);
    EXPECT_EQ(run.session->log[0], "act crash n3 @18");
    EXPECT_EQ(run.session->log[1], "act crash n2 @7");
}

TEST(RunView, CanBeClosedDuringARequest)
{
    Opened run;
    run.view.requestState(EventId(5));
    run.view.open(nullptr);
    run.settle();
    EXPECT_FALSE(run.view.isOpen());
    EXPECT_FALSE(run.view.state());
    EXPECT_EQ(run.view.eventCount(), 0U);
}

} // namespace
} // namespace lightcone::common::run
