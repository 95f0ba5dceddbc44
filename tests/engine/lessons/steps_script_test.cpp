#include "tests/engine/lessons/played_board.h"

namespace lightcone::render {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;

PlayedBoard tripWith(std::string_view settings, std::string_view lines, std::string_view fails = "")
{
    return PlayedBoard(fmt::format(
        "cluster saga latency=3ms clients=2 {} script=\"service flights seats=5 service hotels "
        "rooms=5 service cards balance=500 service mail sent=0 saga trip(price=120) "
        "step seat on flights: take seats 1 undo add seats 1 "
        "step room on hotels: take rooms 1 undo add rooms 1 {} "
        "step pay on cards: take balance price pivot step ticket on mail: add sent 1 retriable\"\n"
        "run 1ms\n{}\n",
        settings, fails, lines));
}

constexpr std::string_view halfUndone = "request start trip {price=1000}\n"
                                        "until hotels.rooms == 4\nuntil hotels.rooms == 5\n"
                                        "pause flights\nrun 10ms";

class BoardOfSteps : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Either, BoardOfSteps,
                         testing::Values("mode=orchestrated", "mode=choreographed"),
                         [](const auto& each) { return each.param.substr(5); });

TEST_P(BoardOfSteps, ShowsThePlanBeforeAnythingHasBegun)
{
    const auto played = tripWith(GetParam(), "");
    EXPECT_THAT(played.cellsOf("flights"), ElementsAre("(seat)", "seats 5"));
    EXPECT_THAT(played.texts(), IsSupersetOf({"not started", "undo seat", "pivot", "ticket"}));
}

TEST_P(BoardOfSteps, ShowsStepsForwardAndCompensationsBack)
{
    auto played = tripWith(GetParam(), halfUndone);
    EXPECT_THAT(played.cellsOf("flights"), ElementsAre("seat", "(undo seat)", "(seats 5→4)"));
    EXPECT_THAT(played.cellsOf("hotels"), ElementsAre("room", "undo room", "rooms 5→4→5"));
    EXPECT_THAT(played.cellsOf("mail"), ElementsAre("(ticket)", "sent 0"));
    EXPECT_THAT(played.texts(),
                IsSupersetOf({"declined", "pending", "compensating",
                              "balance is 500, and 1000 are needed"}));
    EXPECT_EQ(played.writerOf("hotels", "undo room"), "write Commit");
    EXPECT_THAT(played.writerOf("hotels", "rooms 5→4→5"),
                testing::AnyOf("deliver Compensate", "deliver Failed"));
    played.drawWithMixedUpCards();
}

TEST_P(BoardOfSteps, ShowsThePivotAndOnlyTheNumbersOfTheNewestSaga)
{
    const auto played =
        tripWith(GetParam(), "request start trip\nrun 100ms\nrequest start trip\nrun 100ms");
    EXPECT_THAT(played.cellsOf("cards"), ElementsAre("pay", "balance 380→260"));
    EXPECT_THAT(played.texts(), IsSupersetOf({"saga 2 · trip", "cannot undo", "completed"}));
    EXPECT_THAT(played.texts(), Not(Contains("saga 1 · trip")));
}

TEST(BoardOfAWithdrawnPivot, ShowsWhetherTheWithdrawalCameTooLate)
{
    const auto played = [](const char* arguments, const char* rest) {
        return tripWith(
            "", fmt::format("pause cards\nrequest start trip {}\nrun 600ms\n{}", arguments, rest));
    };
    EXPECT_THAT(played("", "").cellsOf("cards"), Contains("(withdraw pay)"));

    const auto late = played("", "resume cards\nrun 500ms");
    EXPECT_THAT(late.cellsOf("cards"), ElementsAre("pay", "-withdraw pay", "balance 500→380"));
    EXPECT_THAT(late.texts(), IsSupersetOf({"completed", "too late"}));
    EXPECT_THAT(late.texts(), Not(Contains("pending")));
    EXPECT_THAT(played("", "pause mail\nresume cards\nrun 50ms").texts(),
                testing::AllOf(Contains("too late"), Not(Contains("compensating"))));

    const auto declined = played("{price=1000}", "resume cards\nrun 500ms");
    EXPECT_THAT(declined.texts(), IsSupersetOf({"compensated", "declined"}));
    EXPECT_THAT(declined.texts(), Not(Contains("pending")));
}

TEST_P(BoardOfSteps, ShowsTwoSagasAtOnceAndCountsMore)
{
    const auto two =
        tripWith(GetParam(), "request start trip from c1\nrequest start trip from c2\nrun 100ms");
    EXPECT_THAT(two.cellsOf("flights"), ElementsAre("seat", "seat", "seats 5→4→3"));
    const PlayedBoard many(
        fmt::format("cluster saga clients=6 {}\nload rate=max\nrun 100ms\n", GetParam()));
    EXPECT_THAT(many.texts(), Contains(HasSubstr(" more in progress")));
}

TEST_P(BoardOfSteps, ShowsAParkedCompensation)
{
    const auto played =
        tripWith(GetParam(), "request start trip {price=1000}\nrun 500ms", "fails always");
    EXPECT_THAT(played.texts(), IsSupersetOf({"parked after 3×", "needs an operator"}));
}

TEST_P(BoardOfSteps, NeedsNoTraceAndMarksAnUnknownState)
{
    auto played = tripWith(GetParam(), halfUndone);
    played.withTrace = false;
    EXPECT_THAT(played.cellsOf("hotels"), ElementsAre("room", "undo room", "rooms 5"));
    EXPECT_THAT(played.texts(), Not(Contains("?")));
    played.state.nodes.at(played.about.members.size() - 1).state = {};
    EXPECT_THAT(played.texts(), Contains("?"));
}

TEST(StepsOfLessons, ShowWhatTheirTextsSpeakOf)
{
    const auto shown = [](const std::string& lesson, std::string_view text) {
        const Stops stops("saga/" + lesson);
        return allTexts(stops.board(stops.saying(text)).drawing);
    };
    EXPECT_THAT(shown("a_dirty_read", "This is called a dirty read"), Contains("dirty read of 20"));
    EXPECT_THAT(shown("a_semantic_lock", "carries a mark"), Contains("balance is locked"));
    EXPECT_THAT(shown("a_lost_update", "nobody watches"),
                IsSupersetOf({"has read 100", "balance 100→150→110", "lost updates ×1"}));
    EXPECT_THAT(shown("a_late_request", "It leaves a tombstone"), Contains("tombstone"));
    EXPECT_THAT(shown("done_means_durable", "only in memory"), Contains("not on disk"));
    EXPECT_THAT(shown("past_the_pivot", "could not send"), Contains("failed 1×"));
    EXPECT_THAT(shown("past_the_pivot", "How does the saga end"), Not(Contains("cannot undo")));
    EXPECT_THAT(shown("asked_twice", "The answer is lost"), Contains("no response yet"));
}

TEST(StepsOfALongSaga, FoldAroundTheOneUnderWay)
{
    std::string script = "service a n=0 saga long";
    for (int i = 1; i <= 20; ++i) {
        script += fmt::format(" step s{} on a: add n 1 undo take n 1", i);
    }
    const PlayedBoard played(
        fmt::format("cluster saga script=\"{}\"\nrequest start long\nuntil a.n == 10\n", script));
    EXPECT_THAT(played.texts(), IsSupersetOf({"+7", "s10", "s11", "+9"}));
}

PlayedBoard shopWith(std::string_view values, std::string_view step)
{
    return PlayedBoard(fmt::format(
        "cluster saga script=\"service shop {} service bank cash=50 saga buy {}take items 1 undo "
        "add items 1 step pay on bank: take cash 5 pivot\"\nrequest start buy\nrun 50ms\n",
        values, step));
}

TEST(StepsOfAScript, AreThoseThatTheSagaReads)
{
    auto plain = shopWith("items=5 held=2", "step hold on shop: ");
    const auto texts = plain.texts();
    EXPECT_THAT(plain.cellsOf("shop"), ElementsAre("hold", "items 5→4", "held 2"));
    EXPECT_EQ(shopWith("items=5 held=2", "step\u3000hold on shop: ").texts(), texts);
    EXPECT_EQ(shopWith("items＝5 held＝2", "step hold on shop：").texts(), texts);
    EXPECT_EQ(shopWith("items=005 held=2", "step hold on shop: ").texts(), texts);
    plain.about.card.pictures.parseStepPlans = nullptr;
    EXPECT_EQ(plain.texts(), texts) << "by the card's words, for a protocol without a parser";
}

TEST(StepsUnderLoad, CountAttemptsFromLongAgo)
{
    // The reads cause so many events that the board sees only the last attempts at the payment.
    const PlayedBoard played(R"(
cluster saga latency=3ms clients=11 retries=20 clientTimeout=10s clientPatience=10s
rule drop Execute to cards times 7
request start trip from c11
load clients=10 rate=max mix="{get seats}" keys=written
until mail.sent == 1 within 5s
)");
    EXPECT_GT(played.state.event.value, 10'000U);
    EXPECT_THAT(played.texts(), Contains("sent 8×"));
}

TEST(StepsWithoutAPlan, ComeFromTheFacetProgress)
{
    PlayedBoard played("cluster two_phase_commit\nrequest write a 1\n"
                       "until tm1.phase == collecting\n");
    played.about.card.pictures = {};
    EXPECT_THAT(played.cellsOf("tm1"), ElementsAre("work", "(vote)", "(decide)", "(acknowledge)"));
    EXPECT_THAT(played.texts(), IsSupersetOf({"Steps", "done", "now"}));
    EXPECT_EQ(played.writerOf("tm1", "work"), "deliver Worked");
}

} // namespace
} // namespace lightcone::render
