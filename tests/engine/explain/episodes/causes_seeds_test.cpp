/// Checks each cause against the events, with none of the finder's code.

#include "engine/core/dice.h"
#include "engine/node/effects.h"
#include "engine/trace/event_text.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/support/sample.h"
#include "tests/support/seeds.h"

namespace lightcone::explain::episodes {
namespace {

using namespace std::chrono_literals;
using Event = trace::Event;
using Is = trace::Kind;
using Why = Trigger::Kind;

std::string randomFaults(const Subject& subject, std::uint64_t seed)
{
    Dice dice(seed);
    std::string text = subject.opening(seed) + "run 1s\n";
    std::map<std::string, std::string> harmed; ///< with the verb that mends it
    const auto any = [&] { return subject.nodes[dice.below(subject.nodes.size())]; };
    for (int i = 0; i < 12; ++i) {
        const auto node = any();
        const auto other = any();
        const std::array<std::string, 9> others{"isolate " + node,
                                                "heal",
                                                "heal",
                                                "network reset",
                                                "network loss=40%",
                                                "network latency=150ms",
                                                "unrule",
                                                "rule drop any from " + node,
                                                node == other ? "heal"
                                                              : "cut " + node + " -> " + other};
        if (const auto repair = harmed.extract(node)) {
            text += repair.mapped() + " " + node;
        } else if (dice.chance(0.4)) {
            const bool crashes = dice.chance(0.6);
            text += (crashes ? "crash " : "pause ") + node;
            harmed[node] = crashes ? "restart" : "resume";
        } else {
            text += others.at(dice.below(others.size()));
        }
        text += fmt::format("\nrun {}ms\n", 1 + dice.below(dice.chance(0.3) ? 100 : 1200));
    }
    return text;
}

class Witness
{
public:
    explicit Witness(const trace::Trace& trace)
        : m_trace(trace)
    {
    }

    template <class Fits>
    [[nodiscard]] std::uint64_t count(Instant after, Instant before, Fits fits) const
    {
        std::uint64_t found = 0;
        for (auto id = trace::eventAt(m_trace, after).value + 1;
             id <= m_trace.size() && m_trace[EventId(id)].at < before; ++id) {
            found += fits(m_trace[EventId(id)]) ? 1 : 0;
        }
        return found;
    }

    /// The share of these times in which the node's newest lane change fits.
    template <class Fits>
    [[nodiscard]] double share(Instant from, Instant to, Fits fits) const
    {
        constexpr int probes = 50;
        int found = 0;
        std::map<NodeId, trace::LaneChange> lanes;
        std::uint64_t next = 0;
        for (int i = 0; i < probes; ++i) {
            const auto at = from + (to - from) * (2 * i + 1) / (2 * probes);
            for (const auto& all = m_trace.lanes();
                 next < all.size() && m_trace[all[next].event].at <= at; ++next) {
                lanes[all[next].node] = all[next];
            }
            found += fits(lanes, at) ? 1 : 0;
        }
        return static_cast<double>(found) / probes;
    }

    [[nodiscard]] bool isCut(NodeId from, NodeId to, Instant at) const
    {
        if (m_cuts.empty()) {
            trace::forEach(
                m_trace, EventId(1), EventId(m_trace.size()), [&](EventId, const Event& event) {
                    if (event.kind == Is::Cut || event.kind == Is::Heal || m_cuts.empty()) {
                        m_cuts.push_back(event);
                    }
                });
        }
        bool cut = false;
        for (const auto& event : m_cuts) {
            const bool isBack = event.node == to && event.peer == from && event.detail == 0;
            if (event.at <= at && ((event.node == from && event.peer == to) || isBack)) {
                cut = event.kind == Is::Cut;
            }
        }
        return cut;
    }

    void checkSilence(const Trigger& cause) const
    {
        const auto onLink = [&](Is kind) {
            return count(cause.from - 1ns, cause.to + 1ns, [&](const Event& event) {
                return event.kind == kind && event.node == cause.sender
                    && event.peer == cause.receiver;
            });
        };
        const auto has = [&](trace::Life life) {
            return share(cause.from, cause.to,
                         [&](auto& lanes, Instant) { return lanes[cause.node].life == life; });
        };
        EXPECT_EQ(0U, count(cause.from, cause.to, [&](const Event& event) {
                      return event.kind == Is::Deliver && event.node == cause.receiver
                          && event.peer == cause.sender;
                  }));
        const auto& evidence = m_trace[cause.evidence];
        if (cause.kind == Why::Down) {
            EXPECT_EQ(cause.node, cause.sender);
            EXPECT_TRUE(evidence.kind == Is::Crash && evidence.node == cause.sender);
            EXPECT_TRUE(has(trace::Life::Crashed) > 0 || evidence.at >= cause.from
                        || count(cause.from, cause.to,
                                 [&](const Event& event) {
                                     return event.kind == Is::Restart && event.node == cause.node;
                                 })
                            > 0);
        } else if (cause.kind == Why::Paused) {
            EXPECT_GT(has(trace::Life::Paused), 0.45);
        } else if (cause.kind == Why::Cut) {
            const bool lostOne = evidence.kind == Is::Drop && evidence.node == cause.sender
                && evidence.peer == cause.receiver
                && isCut(cause.sender, cause.receiver, evidence.at - 1ns);
            EXPECT_TRUE(
                lostOne
                || share(cause.from, cause.to,
                         [&](auto&, Instant at) { return isCut(cause.sender, cause.receiver, at); })
                    > 0.45);
        } else if (cause.kind == Why::Lost) {
            EXPECT_GE(onLink(Is::Drop), std::max<std::uint64_t>(cause.count, 1));
        } else {
            EXPECT_TRUE(evidence.kind == Is::Send && evidence.at >= cause.from);
            EXPECT_GT(onLink(Is::Send), 0U);
            EXPECT_EQ(0U, count(cause.from, cause.to, [&](const Event& event) {
                          return event.cause == cause.evidence && event.kind != Is::Duplicate;
                      }));
        }
    }

    void checkCause(const Trigger& cause) const
    {
        const auto isUp = [](const auto& each) { return each.second.life == trace::Life::Up; };
        if (cause.sender) {
            checkSilence(cause);
        } else if (cause.kind == Why::NoLeader) {
            // A deposed leader may not know it yet.
            EXPECT_GT(share(cause.from, cause.to,
                            [&](auto& lanes, Instant) {
                                std::uint64_t newest = 0;
                                for (std::uint64_t i = 0; i < m_trace.lanes().size(); ++i) {
                                    const auto& lane = m_trace.lanes()[i];
                                    if (lane.tone == describe::Tone::Strong
                                        && m_trace[lane.event].at <= cause.from) {
                                        newest = std::max(newest, lane.epoch);
                                    }
                                }
                                return std::ranges::none_of(lanes, [&](const auto& each) {
                                    return isUp(each) && each.second.tone == describe::Tone::Strong
                                        && each.second.epoch >= newest;
                                });
                            }),
                      0.6);
        } else if (cause.kind == Why::NoQuorum) {
            EXPECT_EQ(cause.count, m_trace.about().members.size() / 2 + 1);
            EXPECT_GT(share(cause.from, cause.to,
                            [&](auto& lanes, Instant at) {
                                return std::ranges::none_of(lanes, [&](const auto& one) {
                                    const auto reached =
                                        std::ranges::count_if(lanes, [&](const auto& each) {
                                            return isUp(each) && !isCut(one.first, each.first, at)
                                                && !isCut(each.first, one.first, at);
                                        });
                                    return isUp(one)
                                        && static_cast<std::uint64_t>(reached) >= cause.count;
                                });
                            }),
                      0.6);
        } else if (cause.kind == Why::WrongNode) {
            const auto& attempt = m_trace[cause.evidence];
            EXPECT_TRUE(attempt.kind == Is::Send && isClient(attempt.node)
                        && attempt.peer == cause.node);
            EXPECT_EQ(0U, count(attempt.at, cause.to, [&](const Event& event) {
                          return event.kind == Is::Send && event.node == attempt.node;
                      }));
        } else if (cause.kind == Why::SteppedDown) {
            EXPECT_EQ(m_trace[cause.evidence].node, cause.node);
            EXPECT_LT(share(cause.from, cause.to,
                            [&](auto& lanes, Instant) {
                                return lanes[cause.node].tone == describe::Tone::Strong;
                            }),
                      0.01);
        } else {
            ADD_FAILURE() << "nobody handed over, asked for a campaign or fired a timer";
        }
    }

    [[nodiscard]] std::uint64_t replies(Instant from, Instant to, bool done) const
    {
        return count(from, to, [&](const Event& event) {
            const bool isAbort = event.kind == Is::Reply && event.payload
                && (event.payload->name() == "Aborted"
                    || (event.payload->name() == "Ended"
                        && event.payload->describe().find("state")->name() != "completed"));
            return event.kind == Is::Reply
                && (event.detail == static_cast<int>(node::Answer::Done)) == done && !isAbort;
        });
    }

private:
    const trace::Trace& m_trace;
    mutable std::vector<Event> m_cuts;
};

void checkCosts(const ExplainedRun& run, const Witness& witness)
{
    Duration unserved{};
    for (const auto& outage : run.story.outages) {
        EXPECT_EQ(witness.replies(outage.from, outage.to, true), 0U);
        unserved += outage.to - outage.from;
    }
    for (const auto& each : flattened(run.story.episodes)) {
        unserved -= each.is(EpisodeType::Outage) ? each.impact.outage : Duration::zero();
    }
    EXPECT_EQ(unserved, Duration::zero()) << "each outage is one episode";
}

class SeededCauses : public testing::TestWithParam<Subject>
{
};

INSTANTIATE_TEST_SUITE_P(Protocols, SeededCauses, testing::ValuesIn(test::sampleOf(subjects())),
                         [](const auto& each) { return each.param.name; });

TEST_P(SeededCauses, HaveEvidenceInTheTrace)
{
    std::uint64_t causes = 0;
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const auto first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    const auto count = only != nullptr ? 1 : std::max<std::uint64_t>(test::scaledSeeds(40), 10);
    for (auto seed = first; seed < first + count && !HasFailure(); ++seed) {
        const auto text = randomFaults(GetParam(), seed);
        const ExplainedRun run(text);
        SCOPED_TRACE(test::replayCommand(seed) + "\n" + text + textOf(run));
        const Witness witness(run.trace());
        for (const auto& episode : flattened(run.story.episodes)) {
            if (episode.trigger.kind != Why::Unknown) {
                SCOPED_TRACE(fmt::format("{} at {}: {}", episode.name(),
                                         lightcone::toText(episode.from),
                                         toText(episode.trigger.kind)));
                witness.checkCause(episode.trigger);
                ++causes;
            }
        }
        checkCosts(run, witness);
    }
    EXPECT_TRUE(only != nullptr || causes > 0);
}

TEST_P(SeededCauses, DoNotDependOnThePortionsThatAreRead)
{
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(4); ++seed) {
        const ExplainedRun run(randomFaults(GetParam(), seed));
        EpisodeFinder finder(run.recording.trace, run.recording.states);
        Dice dice(seed);
        std::set<EventId> faults;
        while (finder.size() < run.last()) {
            finder.grow(EventId(finder.size().value + 1 + dice.below(400)));
            std::set<std::tuple<EpisodeKind, std::string, EventId>> identities;
            for (const auto& each : finder.episodeLog({}).episodes) {
                EXPECT_TRUE(identities.emplace(each.kind, each.name(), each.event).second);
                if (each.kind == EpisodeKind::Fault) {
                    faults.insert(each.event);
                }
            }
        }
        const auto story = finder.episodeLog(run.story.now);
        EXPECT_TRUE(story == run.story) << textOf(story, run.trace().about()) << textOf(run);
        EXPECT_EQ(std::ssize(faults),
                  std::ranges::count(story.episodes, EpisodeKind::Fault, &Episode::kind));
    }
}

} // namespace
} // namespace lightcone::explain::episodes
