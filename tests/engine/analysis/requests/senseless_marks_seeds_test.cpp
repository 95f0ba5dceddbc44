#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/episodes/episode_text.h"
#include "tests/engine/analysis/requests/trials.h"
#include "tests/support/seeds.h"

namespace lightcone::test {
namespace {

/// The same events with marks as a faulty protocol or a damaged file could have them: circles,
/// unknown peers, impossible counts and silences, and steps that are none.
trace::TracePtr withSenselessMarks(const trace::Trace& real, Dice dice)
{
    const auto made = std::make_shared<trace::Trace>(real.about());
    const auto& waits = real.about().card.pictures.waits;
    const auto number = [&] { return dice.chance(0.9) ? dice.below(5) : dice.next(); };
    RequestId request;
    const auto subject = [&] {
        return dice.chance(0.5) ? node::Subject(request) : node::Subject("work", number());
    };
    const auto mark = [&](EventId step) {
        std::vector<NodeId> peers(dice.below(4));
        std::ranges::generate(peers, [&] { return NodeId(static_cast<std::uint32_t>(number())); });
        const auto row = dice.below(waits.size() + 1);
        const auto kind = dice.below(static_cast<std::uint64_t>(node::MarkKind::Infers) + 1);
        made->marks().forStep(step).add(
            {static_cast<node::MarkKind>(kind), subject(),
             row < waits.size() ? std::string_view(waits[row].name) : "unheardOf", subject(), peers,
             number(), Duration(static_cast<std::int64_t>(number() << 27))});
    };
    trace::forEach(real, EventId(1), EventId(real.size()), [&](EventId id, const auto& event) {
        made->record(id, event);
        request = event.request ? event.request : request;
        while (dice.chance(trace::isStep(event) ? 0.7 : 0.05)) {
            mark(id);
        }
    });
    mark(EventId(real.size() + 9));
    return made;
}

TEST(SenselessMarks, LeavePathsWholeAndOutagesAsTheyAre)
{
    const std::array protocols{"raft", "two_phase_commit", "saga", "load_balancer", "replication"};
    for (std::uint64_t seed = 1; seed <= scaledSeeds(20); ++seed) {
        const auto trial = TrialMaker(protocols.at(seed % protocols.size()), seed).nextWhole();
        SCOPED_TRACE(trial.text(trial.all()));
        const auto real = recorded(trial.text(trial.all()));
        const auto trace = withSenselessMarks(*real.trace, Dice(seed));
        const EventId last(trace->size());
        analysis::requests::RequestAnalysis analysis(*trace);
        analysis.readEvents(last);
        for (const auto& request : analysis.requests().all()) {
            auto reached = request.submittedAt;
            for (const auto& segment : analysis.pathOf(request, Trial::end).segments) {
                ASSERT_EQ(segment.from, reached);
                ASSERT_GE(segment.to, segment.from);
                reached = segment.to;
            }
            ASSERT_EQ(reached - request.submittedAt, request.latency(Trial::end));
        }
        const auto story = explain::episodes::episodeLogOf(trace, real.states, last, Trial::end);
        EXPECT_EQ(
            story.outages,
            explain::episodes::episodeLogOf(real.trace, real.states, last, Trial::end).outages);
        for (const auto& episode : story.episodes) {
            EXPECT_NE(explain::episodes::formatEpisode(episode, trace->about(), {}).title, "");
        }
    }
}

} // namespace
} // namespace lightcone::test
