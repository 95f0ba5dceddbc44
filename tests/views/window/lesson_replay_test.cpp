#include "tests/views/window/real_window.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"
#include "views/window/lesson/lesson_stage.h"

#include <set>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

class LessonReplay : public RealWindow
{
protected:
    [[nodiscard]] pages::lesson::LessonPlayer& player() const
    {
        return window().findChild<LessonStage*>()->player();
    }

    void readUpTo(const QString& lesson, const std::string& text) const
    {
        window().open(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios/") + lesson);
        ASSERT_TRUE(waitUntil([&] {
            if (player().currentLine() == nullptr) {
                return false;
            }
            if (!player().isInTransition() && player().currentLine()->text.starts_with(text)) {
                return true;
            }
            player().isAwaitingAnswer() ? player().answer(player().currentLine()->choices.front())
                                        : player().goForward();
            return false;
        }));
        player().setRepeats(true);
        player().goTo(player().stopIndex());
        ASSERT_TRUE(waitUntil(
            [&] { return run().state() && run().state()->event == run().cursor().event(); }));
    }

    /// Waits until the messages of a view's drawing have moved. All its other texts must stay.
    void expectOnlyMessagesMove(const render::Drawing& drawing) const
    {
        using Kind = render::HitTarget::Kind;
        std::set<std::string> texts;
        std::set<double> positions;
        const auto event = run().cursor().event();
        EXPECT_TRUE(waitUntil([&] {
            std::string all;
            double sum = 0;
            for (const auto& item : drawing.items) {
                const bool isMessage =
                    item.hitTarget.kind == Kind::Flight || item.hitTarget.kind == Kind::Message;
                if (const auto* text = std::get_if<render::TextItem>(&item.shape)) {
                    all += isMessage ? "" : text->text + "\n";
                    sum += text->at.x;
                } else if (const auto* dot = std::get_if<render::EllipseItem>(&item.shape)) {
                    sum += dot->centre.x;
                }
            }
            texts.insert(all);
            positions.insert(sum);
            return positions.size() > 5;
        }));
        EXPECT_EQ(texts.size(), 1U) << testing::PrintToString(texts);
        EXPECT_EQ(run().cursor().event(), event);
    }
};

TEST_F(LessonReplay, AQueueThatIsGoneStaysGone)
{
    readUpTo("load_balancer/one_server_is_not_enough.scenario", "The queue is gone.");
    expectOnlyMessagesMove(window().findChild<panels::topology::BoardView*>()->board().drawing);
}

TEST_F(LessonReplay, ATimerThatHasRunOutDoesNotRunAgain)
{
    readUpTo("raft/an_election.scenario", "This timer ran out first.");
    EXPECT_FALSE(player().machine().needsTime());
}

TEST_F(LessonReplay, VotesTravelAgainAsTheyDid)
{
    readUpTo("raft/an_election.scenario", "Another server says yes.");
    expectOnlyMessagesMove(window().findChild<panels::topology::Topology*>()->drawing());

    const auto timesOf = [](const std::vector<trace::InFlightMessage>& flights) {
        std::set<std::tuple<EventId, Instant, Instant>> all;
        for (const auto& each : flights) {
            all.emplace(each.message, each.sent, each.due);
        }
        return all;
    };
    for (EventId id(1); id < run().state()->event; ++id.value) {
        const auto then = run().snapshot().branch().states->at(id);
        EXPECT_EQ(timesOf(render::flightsAt({id, then.now}, *run().state(), *run().trace())),
                  timesOf(then.flights));
    }
}

} // namespace
} // namespace lightcone::window
