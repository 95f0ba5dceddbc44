#include "engine/trace/hash.h"
#include "tests/engine/real/cluster/mirror/known_truth.h"
#include "tests/support/seeds.h"

#include <cstdlib>

namespace lightcone::real::cluster::mirror {
namespace {

using namespace std::chrono_literals;

/// Rounds in which the explorer loses some nodes, while one is paused or restarted, or none.
class TruthTrial : public KnownTruth
{
public:
    explicit TruthTrial(std::uint64_t seed)
        : KnownTruth(seed)
        , m_dice(seed)
    {
        if (seed % 2 == 0) {
            m_error = trace::minClockError;
            for (auto& each : cluster.nodes) {
                each->setSkew(std::chrono::milliseconds(m_dice.between(-60'000, 60'000)));
            }
        }
    }

    void run()
    {
        watcher.setStalled(m_dice.below(3), m_dice.chance(0.4)); // it joins late
        bootAll();
        pass(3s);
        reconnect();
        for (int round = 0; round < 2 && !::testing::Test::HasFailure(); ++round) {
            for (std::size_t place = 0; place < 3; ++place) {
                const auto way = m_dice.below(3);
                watcher.setStalled(place, way == 0);
                watcher.setConnected(place, way != 1);
            }
            passAWhile();
            harm(m_dice.chance(0.6) ? leader() : m_dice.below(3));
            passAWhile();
            expectNothingFalse();
            reconnect();
        }
        expectNothingFalse();
        expectAllThatSurvived();
    }

private:
    struct Change
    {
        trace::Kind kind;
        std::size_t place;
        Duration at;
    };

    void passAWhile() { pass(std::chrono::milliseconds(m_dice.between(100, 2500))); }

    void reconnect()
    {
        for (std::size_t place = 0; place < 3; ++place) {
            watcher.setStalled(place, false);
            watcher.setConnected(place, true);
            pass(m_dice.chance(0.3) ? 900ms : 0ms);
        }
        pass(2s);
        m_heardUntil = cluster.now - 100ms;
    }

    void harm(std::size_t place)
    {
        using trace::Kind;
        auto& node = *cluster.nodes[place];
        if (const auto kind = m_dice.below(3); kind == 0) {
            m_changes.push_back({Kind::Pause, place, cluster.now});
            node.setPaused(true);
            passAWhile();
            m_changes.push_back({Kind::Resume, place, cluster.now});
            node.setPaused(false);
        } else if (kind == 1) {
            m_changes.push_back({Kind::Crash, place, cluster.now});
            m_lost.emplace_back(place, m_heardUntil, cluster.now);
            node.crash();
            passAWhile();
            m_changes.push_back({Kind::Restart, place, cluster.now});
            node.boot(true);
        }
    }

    [[nodiscard]] bool isAt(EventId id, Duration truth) const
    {
        const auto before = trace::textOf(shown()[EventId(id.value - 1)]);
        const auto interval = shown()[id].kind == trace::Kind::Crash
            ? trace::crashIntervalIn(before).value_or(trace::minClockError)
            : Duration{};
        const auto at = timeOf(shown()[id].at);
        return at - m_error <= truth && truth <= at + interval + m_error;
    }

    [[nodiscard]] bool shows(EventId id, const Change& change) const
    {
        return shown()[id].kind == change.kind && shown()[id].node.value == change.place + 1
            && isAt(id, change.at);
    }

    /// By term: the step that won.
    [[nodiscard]] std::map<std::uint64_t, EventId> shownLeaders() const
    {
        std::map<std::uint64_t, EventId> found;
        for (std::size_t i = 0; i < shown().lanes().size(); ++i) {
            if (const auto& lane = shown().lanes()[i]; lane.tone == describe::Tone::Strong) {
                found.emplace(lane.epoch, lane.event);
            }
        }
        return found;
    }

    void expectNothingFalse()
    {
        using trace::Kind;
        ASSERT_THAT(all(Kind::Violation), ::testing::IsEmpty()) << narration();
        for (const auto kind : {Kind::Crash, Kind::Restart, Kind::Pause, Kind::Resume}) {
            for (const auto id : all(kind)) {
                ASSERT_TRUE(
                    std::ranges::any_of(m_changes, [&](auto& each) { return shows(id, each); }))
                    << toText(timeOf(shown()[id].at)) << "\n"
                    << narration();
            }
        }
        for (const auto& [term, id] : shownLeaders()) {
            const auto [place, at] = leaders.at(term);
            ASSERT_TRUE(shows(id, {shown()[id].kind, place, at})) << toText(at) << "\n"
                                                                  << narration();
        }
        for (const auto id : all(Kind::Reply)) {
            const auto& reply = shown()[id];
            if (reply.detail == static_cast<std::uint8_t>(node::Answer::Done)) {
                ASSERT_TRUE(isAt(reply.cause, asked.at(reply.request))
                            && isAt(id, cluster.node(reply.peer).served.at(reply.request)))
                    << toText(timeOf(reply.at)) << " for " << toText(asked.at(reply.request))
                    << "\n"
                    << narration();
            }
        }
        for (const auto& outage : story().outages) {
            for (const auto& node : cluster.nodes) {
                for (const auto& [request, at] : node->served) {
                    ASSERT_FALSE(at > timeOf(outage.from) + m_error
                                 && at < timeOf(outage.to) - m_error)
                        << "served at " << toText(at) << "\n"
                        << narration();
                }
            }
        }
    }

    [[nodiscard]] bool hasCome(std::size_t place, Duration at) const
    {
        return at < cluster.now - 1s
            && std::ranges::none_of(
                   m_lost,
                   [&](const auto& each) {
                       const auto& [whose, from, to] = each;
                       return whose == place && from <= at && at <= to;
                   });
    }

    void expectAllThatSurvived()
    {
        for (const auto& change : m_changes) {
            ASSERT_EQ(
                std::ranges::count_if(all(change.kind), [&](auto id) { return shows(id, change); }),
                1)
                << toText(change.at) << "\n"
                << narration();
        }
        for (const auto& [term, won] : leaders) {
            ASSERT_TRUE(shownLeaders().contains(term) || !hasCome(won.first, won.second))
                << narration();
        }
        std::set<RequestId> answered;
        for (const auto id : all(trace::Kind::Reply)) {
            answered.insert(shown()[id].request);
        }
        EXPECT_GT(answered.size(), 40U);
        for (std::size_t place = 0; place < 3; ++place) {
            for (const auto& [request, at] : cluster.nodes[place]->served) {
                ASSERT_TRUE(answered.contains(request) || !hasCome(place, at)) << toText(at);
            }
        }
        EXPECT_THAT(story().status.silent, ::testing::IsEmpty());
        EXPECT_EQ(trace::traceHash(shown()), trace::traceHash(*watcher.trace));
    }

    Dice m_dice;
    Duration m_error = 120ms; ///< of true clocks: a step of pass(), and what causes no rebuilding
    Duration m_heardUntil{};
    std::vector<Change> m_changes;
    std::vector<std::tuple<std::size_t, Duration, Duration>> m_lost; ///< records that may have died
};

TEST(KnownTruthSeeds, FaultsLeadersAndWaitsAreThoseOfTheSimulation)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    const auto last = only != nullptr ? first : test::scaledSeeds(30);
    for (auto seed = first; seed <= last && !HasFailure(); ++seed) {
        SCOPED_TRACE(test::replayCommand(seed));
        TruthTrial(seed).run();
    }
}

} // namespace
} // namespace lightcone::real::cluster::mirror
