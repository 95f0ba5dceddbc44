// Manual stepping: a seeded walk through the offered choices of every protocol.

#include "engine/core/dice.h"
#include "engine/render/topology/offers.h"
#include "engine/session/native/open.h"
#include "engine/session/runner/simulation_states.h"
#include "engine/session/stepping/choice_names.h"
#include "engine/session/stepping/stepper_state.h"
#include "tests/resources/words.h"
#include "tests/support/seeds.h"
#include "tests/support/waiting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <thread>

namespace lightcone::session {
namespace {

/// A session in manual stepping, whose commands return when they have been executed.
class SteppedRun
{
public:
    SteppedRun(const std::string& scenario, Stepping stepping)
        : m_session(openScenario(scenario).value())
    {
        m_session->play({Pace::Kind::Manual});
        m_session->setStepping(stepping);
    }

    [[nodiscard]] Session& session() const { return *m_session; }

    [[nodiscard]] Snapshot snapshot() const
    {
        while (m_session->snapshot().commands < m_session->commandsQueued()) {
            std::this_thread::yield();
        }
        return m_session->snapshot();
    }

    [[nodiscard]] BranchPoint end() const
    {
        const auto branch = snapshot().branch();
        return {branch.trace, branch.states, EventId(branch.events), branch.now};
    }

    void act(const std::string& line) const
    {
        ASSERT_TRUE(m_session->actTogether({line}, end().event, {})) << line;
        ASSERT_EQ(snapshot().problem, "") << line;
    }

    [[nodiscard]] std::vector<std::string> lines() const
    {
        std::vector<std::string> all;
        for (const auto& choice : choicesAt(end())) {
            all.push_back(choice.line);
        }
        return all;
    }

private:
    std::unique_ptr<Session> m_session;
};

std::vector<std::string> eventTextsOf(const trace::Trace& trace, EventId first, EventId last)
{
    std::vector<std::string> texts;
    trace::forEach(trace, first, last, [&](EventId, const trace::Event& event) {
        texts.push_back(
            fmt::format("{} {} {} {} {} {} {}", toText(event.at), event.cause.value,
                        static_cast<int>(event.kind), event.node.value, event.peer.value, event.tag,
                        event.payload ? describe::toText(event.payload->describe()) : ""));
    });
    return texts;
}

/// Reads from the trace alone which messages have neither arrived nor been lost.
std::set<EventId> unfinishedMessagesOf(const BranchPoint& point)
{
    std::set<EventId> open;
    trace::forEach(
        *point.trace, EventId(1), point.event, [&](EventId id, const trace::Event& event) {
            if (event.kind == trace::Kind::Send || event.kind == trace::Kind::Duplicate) {
                open.insert(id);
            } else if (event.kind == trace::Kind::Deliver || event.kind == trace::Kind::Drop) {
                open.erase(event.cause);
            }
        });
    return open;
}

/// Lets a copy of the run go on by itself. Each timer, sync or client's timeout that then happens
/// without a newer cause was already pending, and must have been listed.
void expectOwnEventsAreListed(const BranchPoint& point, const std::vector<Choice>& choices)
{
    constexpr int steps = 30;
    const auto& view = dynamic_cast<const SimulationStates&>(*point.states).view();
    TracedSimulation copy(view, view.replayTo(point.event), "copy");
    for (int step = 0; step < steps; ++step) {
        const EventId first(copy.run().last().value + 1);
        if (!copy.advance() || copy.run().last() < first) {
            continue;
        }
        const auto& event = (*copy.trace())[first];
        const bool wasPending = event.cause && event.cause <= point.event;
        const auto isListed = [&](Choice::Kind kind, const std::string& name = {}) {
            return std::ranges::any_of(choices, [&](const Choice& choice) {
                return choice.kind == kind && choice.node == event.node && choice.name == name;
            });
        };
        if (wasPending && event.kind == trace::Kind::Timer) {
            EXPECT_TRUE(
                isListed(Choice::Kind::Timer, point.trace->about().card.timers.at(event.tag)));
        } else if (wasPending && event.kind == trace::Kind::Sync) {
            EXPECT_TRUE(isListed(Choice::Kind::Sync));
        } else if (step == 0 && event.kind == trace::Kind::Note && isClient(event.node)) {
            EXPECT_TRUE(isListed(Choice::Kind::ClientTimeout));
        }
    }
}

std::string randomLine(Dice& dice, const BranchPoint& point, const std::vector<Choice>& choices)
{
    const auto& members = point.trace->about().members;
    const auto& member = members[dice.below(members.size())];
    const auto life = point.states->at(point.event).node(member.id)->life;
    if (dice.below(20) == 0 && life != trace::Life::NotStarted) {
        return (life == trace::Life::Up ? "crash " : "restart ") + member.name;
    }
    const auto& choice = choices[dice.below(choices.size())];
    const std::array verbs{"drop", "duplicate", "hold"};
    const auto verb = dice.below(20);
    return choice.message && verb < verbs.size()
        ? fmt::format("{} #{}", verbs.at(verb), choice.message.value)
        : choice.line;
}

void checkOneStep(const SteppedRun& run, Dice& dice, Stepping stepping)
{
    const auto before = run.end();
    const auto choices = choicesAt(before);
    ASSERT_FALSE(choices.empty()) << "a dead end";
    std::set<EventId> listed;
    for (const auto& choice : choices) {
        EXPECT_TRUE(stepping == Stepping::ShowsSyncs || choice.kind != Choice::Kind::Sync);
        listed.insert(choice.message);
    }
    listed.erase(EventId());
    EXPECT_EQ(listed, unfinishedMessagesOf(before));
    expectOwnEventsAreListed(before, choices);

    const auto line = randomLine(dice, before, choices);
    const auto preview = previewOf(before, {line}, stepping);
    ASSERT_TRUE(preview) << line << ": " << preview.error().message;
    run.act(line);
    const auto after = run.end();
    const EventId last(preview->trace->size());
    ASSERT_EQ(eventTextsOf(*preview->trace, preview->first, last),
              eventTextsOf(*after.trace, EventId(before.event.value + 1), after.event))
        << line;
    for (const auto& node : after.states->at(after.event).nodes) {
        EXPECT_TRUE(preview->states->at(last).node(node.id)->state == node.state) << line;
    }
}

class SteppingWalk : public testing::TestWithParam<const char*>
{
};

TEST_P(SteppingWalk, PreviewsEqualStepsAndNothingIsMissing)
{
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(8); ++seed) {
        SCOPED_TRACE(seed);
        Dice dice(seed);
        const auto stepping = seed % 2 == 0 ? Stepping::ShowsSyncs : Stepping::CompletesSyncs;
        const SteppedRun run(fmt::format("cluster {} clients=3 seed={}", GetParam(), seed),
                             stepping);
        for (int step = 0; step < 70 && !HasFailure(); ++step) {
            checkOneStep(run, dice, stepping);
        }

        const auto end = run.end();
        const auto saved = openScenario(run.session().toScenarioText().value());
        ASSERT_TRUE(saved);
        (*saved)->runToEnd();
        ASSERT_TRUE(test::comesTrue(
            [&] { return (*saved)->snapshot().branch().events >= end.event.value; }));
        EXPECT_EQ(eventTextsOf(*(*saved)->snapshot().branch().trace, EventId(1), end.event),
                  eventTextsOf(*end.trace, EventId(1), end.event));
    }
}

/// Returns the lines of a random command for a random entry, or of a crash or a restart.
std::vector<std::string> randomCommand(Dice& dice, const SteppedRun& run, StepperState& state)
{
    if (dice.below(4) == 0) {
        return {randomLine(dice, run.end(), choicesAt(run.end()))};
    }
    state.select(dice.below(state.list().entries.size()));
    const std::array commands{StepCommand::DeliverGroup, StepCommand::DropGroup,
                              StepCommand::DeliverAll, StepCommand::Delay};
    const auto pick = dice.below(3 * commands.size());
    const auto lines =
        pick < commands.size() ? state.linesOf(commands.at(pick)) : std::vector<std::string>();
    return lines.empty() ? state.linesOf(StepCommand::Take) : lines;
}

/// Each message is listed once, and groups deliver in the order of sending.
void expectOrderedList(const ChoiceList& list, const BranchPoint& point)
{
    std::multiset<EventId> listed;
    for (const auto& entry : list.entries) {
        if (entry.isSingleMessage()) {
            listed.insert(entry.choice.message);
        }
    }
    EXPECT_THAT(listed, testing::ElementsAreArray(unfinishedMessagesOf(point)));
    const auto numberOf = [](const std::string& line) {
        return std::stoull(line.substr(line.find('#') + 1));
    };
    EXPECT_TRUE(std::ranges::is_sorted(list.deliverLines, {}, numberOf));
    for (const auto& group : list.groups) {
        EXPECT_TRUE(std::ranges::is_sorted(group.deliverLines, {}, numberOf));
    }
    EXPECT_TRUE(std::ranges::is_sorted(list.entries, {}, &ChoiceEntry::group));
}

/// The stops that the test has seen while it chose are the oracle for those that the trace gives.
TEST_P(SteppingWalk, EachChoiceIsOneStopBackAndForward)
{
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(8); ++seed) {
        SCOPED_TRACE(seed);
        Dice dice(seed);
        const auto stepping = seed % 2 == 0 ? Stepping::ShowsSyncs : Stepping::CompletesSyncs;
        const SteppedRun run(fmt::format("cluster {} clients=3 seed={}", GetParam(), seed),
                             stepping);
        std::vector stops{run.end().event};
        for (int step = 0; step < 40 && !HasFailure(); ++step) {
            StepperState state(std::make_shared<SteppingMoment>(
                steppingMomentAt(run.end(), stopRulesOf(run.snapshot(), stepping), {})));
            EXPECT_EQ(state.moment()->choicesMade, stops.size() - 1);
            expectOrderedList(state.list(), run.end());
            ASSERT_TRUE(
                run.session().actTogether(randomCommand(dice, run, state), stops.back(), {}));
            stops.push_back(run.end().event);
        }
        const auto end = run.end();
        const auto rules = stopRulesOf(run.snapshot(), stepping);
        for (std::size_t i = 1; i < stops.size(); ++i) {
            ASSERT_EQ(previousStop(*end.trace, stops[i], rules), stops[i - 1]);
            ASSERT_EQ(nextStop(*end.trace, stops[i - 1], end.event, rules), stops[i]);
        }
    }
}

/// The states of the nodes are the oracle for the crashes and restarts of the list.
TEST_P(SteppingWalk, EachNodeCanCrashOrRestartAndFoldingHidesOnlyRoutine)
{
    Dice dice(2);
    const SteppedRun run(fmt::format("cluster {} clients=3", GetParam()), Stepping::CompletesSyncs);
    for (int step = 0; step < 30 && !HasFailure(); ++step) {
        const auto point = run.end();
        StepperState state(std::make_shared<SteppingMoment>(steppingMomentAt(point, {}, {})));
        const auto& entries = state.list().entries;
        const auto nodes = point.states->at(point.event);
        for (const auto& member : point.trace->about().members) {
            const auto life = nodes.node(member.id)->life;
            const auto countOf = [&](const std::string& verb) {
                return std::ranges::count(entries, std::vector{verb + " " + member.name},
                                          &ChoiceEntry::lines);
            };
            EXPECT_EQ(countOf("crash"), life == trace::Life::Up ? 1 : 0);
            EXPECT_EQ(countOf("restart"), life == trace::Life::Crashed ? 1 : 0);
        }
        EXPECT_LT(state.selectedEntry()->choice.kind, Choice::Kind::Crash);
        const auto listed = state.listedEntries();
        EXPECT_THAT(listed, testing::Contains(state.selected()));
        for (std::size_t i = 0; i < entries.size(); ++i) {
            EXPECT_TRUE(state.isListed(i)
                        || (entries[i].choice.isRoutine && entries[i].number == 0));
            state.hover(i);
            EXPECT_EQ(state.listedEntries(), listed);
        }
        ASSERT_TRUE(run.session().actTogether(randomCommand(dice, run, state), point.event, {}));
    }
}

TEST_P(SteppingWalk, PreviewsAreRoundedAndTranslated)
{
    Dice dice(1);
    const SteppedRun run(fmt::format("cluster {} clients=3", GetParam()), Stepping::CompletesSyncs);
    const auto words = render::Vocabulary::forLanguage(
        std::make_shared<const Phrases>(chinese(run.end().trace->about().card.id)));
    const std::regex longFraction("\\.[0-9]{5}");
    for (int step = 0; step < 60 && !HasFailure(); ++step) {
        const auto point = run.end();
        StepperState state(std::make_shared<SteppingMoment>(steppingMomentAt(point, {}, words)));
        const auto lines = randomCommand(dice, run, state);
        const auto preview =
            summaryOf(previewOf(point, lines, Stepping::CompletesSyncs).value(), words);
        auto texts = preview.details;
        texts.insert(texts.end(), {preview.outcome, nameOfChoice(*point.trace, lines, words)});
        for (const auto& group : state.list().groups) {
            texts.push_back(group.title);
        }
        for (const auto& text : texts) {
            EXPECT_FALSE(std::regex_search(text, longFraction)) << text;
            EXPECT_THAT(
                text,
                testing::Not(testing::ContainsRegex("^(Then|Changes|Sends|Deliver|Drop|Fire|Timers|"
                                                    "Routine|Crash|Restart|Waiting)|pick #")));
        }
        ASSERT_TRUE(run.session().actTogether(lines, point.event, {}));
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, SteppingWalk,
                         testing::Values("raft nodes=3", "paxos nodes=3",
                                         "paxos mode=single nodes=3", "two_phase_commit", "saga",
                                         "replication", "replication strategy=quorum",
                                         "partitioning", "load_balancer"));

TEST(Stepping, BeginsWithStartedNodes)
{
    const SteppedRun run("cluster raft nodes=3", Stepping::CompletesSyncs);
    EXPECT_THAT(run.lines(),
                testing::IsSupersetOf({"pick n1 election", "pick n2 election", "pick n3 election",
                                       "request put x 1"}));
    EXPECT_FALSE(run.session().canUndo());
}

TEST(Stepping, OneUndoTakesBackAChoiceWithItsSync)
{
    const SteppedRun run("cluster paxos mode=single nodes=3\nrequest propose blue to n1",
                         Stepping::CompletesSyncs);
    const auto before = run.lines();
    run.act(before.front());
    EXPECT_EQ(unfinishedMessagesOf(run.end()).size(), 2U) << "both Prepare messages have left";
    run.session().undo();
    EXPECT_EQ(run.lines(), before);
}

TEST(Stepping, ANodeCanCrashBeforeItsSync)
{
    const SteppedRun run("cluster raft nodes=3 preVote=false", Stepping::ShowsSyncs);
    run.act("pick n1 election");
    EXPECT_THAT(run.lines(), testing::Contains("pick n1 disk"));
    run.act("crash n1");
    run.act("restart n1");
    const auto end = run.end();
    EXPECT_EQ(end.states->at(end.event).node(NodeId(1))->state.find("term")->asUInt(), 0U);
    EXPECT_TRUE(unfinishedMessagesOf(end).empty());
}

TEST(Stepping, AHeldMessageWaitsWhileTheRunPlays)
{
    const SteppedRun run("cluster paxos mode=single nodes=3\nrequest propose blue to n1",
                         Stepping::CompletesSyncs);
    const auto message = *unfinishedMessagesOf(run.end()).begin();
    run.act(fmt::format("hold #{}", message.value));
    run.session().setStepping(Stepping::Off);
    run.session().runFor(std::chrono::seconds(3));
    ASSERT_TRUE(test::comesTrue([&] { return run.end().now >= Instant(std::chrono::seconds(3)); }));
    EXPECT_TRUE(unfinishedMessagesOf(run.end()).contains(message));
    run.act(fmt::format("deliver #{}", message.value));
    EXPECT_FALSE(unfinishedMessagesOf(run.end()).contains(message));
}

TEST(Stepping, AMessageSaysWhatBlocksIt)
{
    using Blocker = Choice::Blocker;
    for (const auto& [line, expected] : {std::pair("crash n3", Blocker::None),
                                         {"hold #{}", Blocker::Held},
                                         {"cut n1 n2", Blocker::LinkCut},
                                         {"crash n2", Blocker::ReceiverDown},
                                         {"pause n2", Blocker::Paused}}) {
        const SteppedRun run("cluster raft nodes=3", Stepping::CompletesSyncs);
        run.act("pick n1 election");
        const auto messageToN2 = [&] {
            const auto choices = choicesAt(run.end());
            const auto found = std::ranges::find_if(
                choices, [](const Choice& each) { return each.message && each.node == NodeId(2); });
            return choices.at(static_cast<std::size_t>(found - choices.begin()));
        };
        run.act(fmt::format(fmt::runtime(line), messageToN2().message.value));
        EXPECT_EQ(messageToN2().blocker, expected) << line;
    }
}

TEST(Stepping, EachRequestTakesAFreeClient)
{
    const SteppedRun run("cluster paxos mode=single nodes=3 clients=2", Stepping::CompletesSyncs);
    run.act("request propose blue");
    EXPECT_THAT(run.lines(), testing::Contains("request propose green from c2"));
    run.act("request propose green from c2");
    EXPECT_THAT(run.lines(), testing::Each(testing::StartsWith("pick ")));
}

class SteppingRequests : public testing::TestWithParam<const char*>
{
};

TEST_P(SteppingRequests, TheMainSamplesAreServed)
{
    const auto about = SteppedRun(fmt::format("cluster {}", GetParam()), Stepping::Off).end().trace;
    for (const auto& sample : render::mainRequestSamplesOf(about->about())) {
        const SteppedRun run(
            fmt::format("cluster {}\nrun 2s\nrequest {}\nrun 2s", GetParam(), sample),
            Stepping::Off);
        run.session().runFor(std::chrono::seconds(4));
        ASSERT_TRUE(
            test::comesTrue([&] { return run.end().now >= Instant(std::chrono::seconds(4)); }));
        const auto end = run.end();
        bool isDone = false;
        trace::forEach(*end.trace, EventId(1), end.event, [&](EventId, const trace::Event& event) {
            isDone = isDone
                || (event.kind == trace::Kind::Reply
                    && static_cast<node::Answer>(event.detail) == node::Answer::Done);
        });
        EXPECT_TRUE(isDone) << sample;
    }
}

INSTANTIATE_TEST_SUITE_P(Modes, SteppingRequests,
                         testing::Values("raft", "paxos", "paxos mode=single", "two_phase_commit",
                                         "saga", "saga mode=choreographed", "replication",
                                         "replication strategy=chain",
                                         "replication strategy=quorum", "partitioning",
                                         "partitioning strategy=range",
                                         "partitioning strategy=column", "load_balancer"));

} // namespace
} // namespace lightcone::session
