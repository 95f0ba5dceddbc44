#include "engine/describe/text.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/repeated_trace.h"
#include "engine/session/runner/simulation_states.h"
#include "engine/session/saving/realign.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/session/saving/saved_settings.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/session/sources/simulated/restored.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "engine/session/stepping/choices.h"
#include "engine/session/stepping/complete_step.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/formats/stored_settings.h"
#include "engine/trace/hash.h"
#include "tests/engine/session/edited_notes.h"

#include <boost/algorithm/string/replace.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <fmt/ranges.h>
#include <sstream>

/// Sessions and traces, opened by another release than the one that saved them.
namespace lightcone::session::later_release {
namespace {

using edited_notes::Edit;
using edited_notes::ProtocolWithEditedNotes;
using scenario::parser::parseScenario;
using scenario::parser::PlanPtr;
using testing::HasSubstr;
using testing::Not;

constexpr std::array allEdits{Edit::Nothing, Edit::Reword, Edit::Add, Edit::Remove};

std::string keptSession(const std::string& name)
{
    return scenarioTextOf(LIGHTCONE_SOURCE_DIR "/tests/data/sessions/" + name + ".scenario")
        .value();
}

PlanPtr openedPlan(const std::string& text)
{
    return prepareStoredScenario(parseScenario(text)).value();
}

std::string parameterOf(const PlanPtr& plan, std::string_view name)
{
    return describe::toText(*plan->setup->parameters.find(name));
}

/// Lists the time, nodes and content of all events but notes and acts, whose texts may change.
std::vector<std::string> courseOf(const trace::Trace& trace)
{
    std::vector<std::string> events;
    forEach(trace, EventId(1), EventId(trace.size()), [&](EventId, const trace::Event& event) {
        if (event.kind != trace::Kind::Note && event.kind != trace::Kind::Act) {
            events.push_back(
                fmt::format("{} {} {} {} {}", event.at.time_since_epoch().count(),
                            static_cast<int>(event.kind), event.node.value, event.peer.value,
                            event.payload ? describe::toText(event.payload->describe()) : ""));
        }
    });
    return events;
}

/// Expects that the session opens as it does today, whatever has happened to the notes.
void expectSameRunWithEditedNotes(const std::string& text)
{
    const auto today = openedPlan(text);
    const auto expected = recordScenario(today).value();
    const auto marks = readMetadata(today->scenario.text);
    ASSERT_FALSE(today->difference) << today->notice;
    for (const auto edit : allEdits) {
        SCOPED_TRACE(static_cast<int>(edit));
        const ProtocolWithEditedNotes protocol(*today->protocol, edit);
        const std::array<const node::Protocol*, 1> known{&protocol};
        const auto plan =
            realigned(preparePlan(parseScenario(migratedSession(text)).value(), {}, known)).value();
        const auto run = recordScenario(plan).value();
        EXPECT_EQ(plan->notice, "");
        EXPECT_EQ(run.run->failures().size(), 0U) << plan->scenario.text;
        EXPECT_EQ(courseOf(*run.trace), courseOf(*expected.trace));
        const auto moved = readMetadata(plan->scenario.text);
        EXPECT_EQ(moved.joinedActs.size(), marks.joinedActs.size());
        ASSERT_EQ(moved.annotations.size(), marks.annotations.size());
        for (std::size_t i = 0; i < marks.annotations.size(); ++i) {
            const auto& now = (*run.trace)[moved.annotations[i].event];
            const auto& saved = (*expected.trace)[marks.annotations[i].event];
            EXPECT_EQ(std::pair(now.at, now.node), std::pair(saved.at, saved.node));
        }
    }
}

/// Makes random choices of all kinds, and now and then lets the run play for a few steps.
std::unique_ptr<TracedSimulation> steppedAtRandom(const std::string& cluster, std::uint64_t seed)
{
    auto simulation = std::make_unique<TracedSimulation>(openedPlan(cluster));
    Dice dice(seed);
    completeStep(*simulation, Stepping::CompletesSyncs);
    for (int step = 0; step < 60; ++step) {
        const auto& run = simulation->run();
        const auto choices =
            choicesAt({simulation->trace(), std::make_shared<SimulationStates>(simulation->view()),
                       run.last(), run.now()});
        const auto& choice = choices.at(dice.below(choices.size()));
        auto line = choice.line;
        if (choice.kind == Choice::Kind::Message && dice.chance(0.3)) {
            const std::array verbs{"drop", "duplicate", "hold", "deliver"};
            line = fmt::format("{} #{}", verbs.at(dice.below(verbs.size())), choice.message.value);
        }
        if (performUserAct(*simulation, line)) {
            completeStep(*simulation,
                         dice.chance(0.5) ? Stepping::CompletesSyncs : Stepping::ShowsSyncs);
        }
        for (auto steps = dice.chance(0.1) ? dice.below(5) : 0; steps > 0; --steps) {
            simulation->advance();
        }
    }
    simulation->trace()->annotations().put({EventId(simulation->run().last().value / 2), {}, "a"});
    return simulation;
}

std::string sessionOf(const TracedSimulation& simulation)
{
    return scenarioOf(simulation.run().plan(), simulation.view());
}

class KeptSession : public testing::TestWithParam<const char*>
{
};

TEST_P(KeptSession, RunsAlikeWithEditedNotes)
{
    expectSameRunWithEditedNotes(keptSession(GetParam()));
}

TEST_P(KeptSession, IsSavedAgainAsASessionOfToday)
{
    const auto branches = restoreBranches(keptSession(GetParam()), {}).value();
    for (const auto& branch : branches) {
        const auto text = sessionOf(*branch.simulation);
        EXPECT_EQ(readMetadata(text).release, trace::formats::currentRelease);
        EXPECT_EQ(migratedSession(text), text);
        EXPECT_THAT(text, Not(testing::ContainsRegex("(pick|drop) #")));
        EXPECT_EQ(traceHash(*recordScenario(openedPlan(text)).value().trace),
                  traceHash(*branch.simulation->trace()));
        expectSameRunWithEditedNotes(text);
    }
}

TEST_P(KeptSession, ReportsAnotherRunWithItsRelease)
{
    const auto text = keptSession(GetParam());
    const auto plan = prepareStoredScenario(parseScenario(text), {{"seed", "77"}}).value();
    ASSERT_TRUE(plan->difference);
    EXPECT_EQ(plan->difference->release, readMetadata(text).release);
    const auto same = recordScenario(openedPlan(text)).value().trace;
    const auto other = recordScenario(plan).value().trace;
    const auto first =
        firstDifference(*same, EventId(same->size()), *other, EventId(other->size())).value();
    EXPECT_LE(plan->difference->from, first);
    EXPECT_GE(plan->difference->to, first);
    EXPECT_EQ(plan->interventions.size(), openedPlan(text)->interventions.size());
}

INSTANTIATE_TEST_SUITE_P(Releases, KeptSession,
                         testing::Values("0.2_raft_note", "0.2_two_phase_commit_abort",
                                         "0.7_raft_stepped", "0.8_paxos_stepped", "0.8_raft_faults",
                                         "0.8_two_phase_commit_stepped"));

TEST(NewSession, NamesItsChoicesAndRunsAlikeWithEditedNotes)
{
    for (const auto* protocol : node::catalog()) {
        for (std::uint64_t seed = 1; seed <= 3; ++seed) {
            const auto simulation =
                steppedAtRandom(fmt::format("cluster {} clients=3 {}\n", protocol->card().id,
                                            seed == 1 ? "latency=1ms" : ""),
                                seed);
            const auto text = sessionOf(*simulation);
            SCOPED_TRACE(text);
            EXPECT_THAT(text, Not(testing::ContainsRegex("(pick|drop|duplicate|hold|deliver) #")));
            EXPECT_EQ(traceHash(*recordScenario(openedPlan(text)).value().trace),
                      traceHash(*simulation->trace()));
            expectSameRunWithEditedNotes(text);
        }
    }
}

TEST(NewSession, TellsEqualMessagesApart)
{
    TracedSimulation simulation(openedPlan("cluster raft nodes=3 preVote=false\n"));
    for (const auto* line : {"pick n1 election", "duplicate RequestVote from n1 to n2"}) {
        completeStep(simulation, Stepping::CompletesSyncs);
        ASSERT_TRUE(performUserAct(simulation, line));
    }
    const auto copy = simulation.run().last();
    ASSERT_TRUE(performUserAct(simulation, fmt::format("pick #{}", copy.value)));
    const auto text = sessionOf(simulation);
    EXPECT_THAT(text, HasSubstr(" pick RequestVote from n1 to n2 number 2\n"));
    const auto again = recordScenario(openedPlan(text)).value().trace;
    EXPECT_EQ((*again)[EventId(copy.value + 2)].cause, copy);
}

TEST(NewSession, KeepsItsChoicesWhenAllLatenciesChange)
{
    const auto branches = restoreBranches(keptSession("0.8_two_phase_commit_stepped"), {}).value();
    const auto& saved = *branches.at(0).simulation;
    const auto text = boost::replace_first_copy(sessionOf(saved), "seed=1", "seed=2");
    const auto plan = openedPlan(text);
    EXPECT_TRUE(plan->difference);
    const auto run = recordScenario(plan).value();
    EXPECT_EQ(run.run->failures().size(), 0U) << plan->scenario.text;
    const auto deliveriesOf = [](const trace::Trace& trace) {
        std::vector<std::uint32_t> deliveries;
        forEach(trace, EventId(1), EventId(trace.size()), [&](EventId, const trace::Event& event) {
            if (event.kind == trace::Kind::Deliver) {
                deliveries.push_back(signatureOf(event));
            }
        });
        return deliveries;
    };
    EXPECT_EQ(deliveriesOf(*run.trace), deliveriesOf(*saved.trace()));
}

TEST(NewSession, NoticesAnotherValue)
{
    TracedSimulation simulation(openedPlan("cluster raft\nrun 1s\nrequest put x 1\nrun 1s\n"));
    while (!simulation.run().isOver() && simulation.advance()) { }
    EXPECT_FALSE(openedPlan(sessionOf(simulation))->difference);
    EXPECT_TRUE(
        openedPlan(boost::replace_first_copy(sessionOf(simulation), "x 1", "x 2"))->difference);
}

TEST(NewSession, KeepsDefaultsThatALaterReleaseChanges)
{
    TracedSimulation simulation(openedPlan("cluster raft nodes=4 flush=7ms\n"));
    while (simulation.run().last().value < 200 && simulation.advance()) { }
    // The session of a release whose defaults were these two settings, and a retired one.
    const auto text = boost::replace_first_copy(sessionOf(simulation), " nodes=4 flush=7ms", "")
        + "#: defaults nodes=4 flush=7ms gone=1\n";
    const auto plan = openedPlan(text);
    EXPECT_EQ(plan->notice, "");
    EXPECT_EQ(toText(plan->scenario.cluster), "cluster raft nodes=4 flush=7ms");
    EXPECT_EQ(
        parameterOf(prepareStoredScenario(parseScenario(text), {{"nodes", "3"}}).value(), "nodes"),
        "3");
}

TEST(NewSession, RecordsEachDefaultOfEachProtocol)
{
    for (const auto* protocol : node::catalog()) {
        const auto cluster = "cluster " + protocol->card().id;
        const auto plain = openedPlan(cluster + "\n");
        const auto spelled =
            openedPlan(fmt::format("{} {}\n", cluster, fmt::join(defaultsInEffect(*plain), " ")));
        EXPECT_EQ(spelled->scenario.cluster.settings.size(),
                  protocol->card().parameters.size() + sim::settingCards().size());
        EXPECT_TRUE(spelled->setup->parameters == plain->setup->parameters) << cluster;
        for (const auto& each : sim::settingCards()) {
            EXPECT_EQ(settingText(spelled->settings, each.name),
                      settingText(plain->settings, each.name));
        }
    }
}

TEST(NewSession, ListsItsDefaultsOnceForAllBranches)
{
    TracedSimulation simulation(openedPlan("cluster raft\n"));
    simulation.advance();
    const auto one = sessionOf(simulation);
    const auto text = sessionText({{"main", 0, {}, true, one}, {"side", 1, {}, false, one}});
    EXPECT_THAT(text, Not(HasSubstr("#: | #: defaults")));
    EXPECT_EQ(readBranches(text, {}).value().at(1).scenario, one);
}

TEST(OldSession, GetsTheDefaultsOfItsReleaseUnlikeAPlainScenario)
{
    const auto text = keptSession("0.2_two_phase_commit_abort");
    EXPECT_EQ(parameterOf(openedPlan(text), "logsAborts"), "false");
    EXPECT_EQ(parameterOf(restoreBranches(text, {}).value().at(0).plan, "logsAborts"), "false");
    EXPECT_EQ(parameterOf(openedPlan(withMetadata(text, {})), "logsAborts"), "true");
}

/// Shows each branch in turn, and returns how many problems the session has reported.
std::size_t noticesWhileShowingAllBranches(const std::string& text)
{
    auto branches = restoreBranches(text, {}, {}, BranchesToSimulate::Current).value();
    auto tree = treeOf(std::move(branches));
    std::size_t notices = tree.problem.empty() ? 0 : 1;
    const auto current = tree.branches.current().source->view(nullptr);
    for (std::uint32_t id = 1; const auto* branch = tree.branches.find(BranchId(id)); ++id) {
        if (branch->source->isUnsimulated()) {
            const auto fork = branch->source->simulateSaved(*current, {}).value();
            notices += fork.source->takeUpdate().problem.value_or("").empty() ? 0 : 1;
        }
    }
    return notices;
}

TEST(OldSession, GivesOneNoticeForAllBranches)
{
    const auto text = keptSession("0.7_raft_stepped");
    ASSERT_GT(readBranches(text, {}).value().size(), 1U);
    EXPECT_EQ(noticesWhileShowingAllBranches(text), 0U);
    for (const auto* settings : {"seed=2", "seed=1 release=0.7", "seed=2 oldRepairs=true"}) {
        EXPECT_EQ(
            noticesWhileShowingAllBranches(boost::replace_first_copy(text, "seed=1", settings)), 1U)
            << settings;
    }
}

TEST(OldSession, KeepsItsBranchesWhenItsActionsMove)
{
    const auto text =
        boost::replace_first_copy(keptSession("0.7_raft_stepped"), "seed=1", "seed=2");
    const auto plan = openedPlan(text);
    ASSERT_TRUE(plan->difference);
    const auto saved = readBranches(text, {}).value();
    const auto kept = restoreBranches(plan->about.scenario, {}).value();
    ASSERT_GT(saved.size(), 1U);
    ASSERT_EQ(kept.size(), saved.size());
    for (std::size_t i = 0; i < saved.size(); ++i) {
        EXPECT_EQ(kept[i].saved.name, saved[i].name);
        EXPECT_EQ(kept[i].plan->interventions.size(),
                  openedPlan(saved[i].scenario)->interventions.size());
    }
}

TEST(OldSession, LosesItsRetiredSettingsWhenSavedAgain)
{
    const auto text =
        boost::replace_first_copy(keptSession("0.7_raft_stepped"), "seed=1", "seed=1 release=0.7");
    const auto session =
        restoredSession(restoreBranches(text, {}, {}, BranchesToSimulate::Current).value());
    const auto again = session->toSessionText({}).value();
    EXPECT_THAT(again, Not(HasSubstr("release=")));
    EXPECT_EQ(noticesWhileShowingAllBranches(again), 0U);
    EXPECT_EQ(readBranches(again, {}).value().size(), readBranches(text, {}).value().size());
}

/// Returns the run as it comes from a file, whose RunInfo `change` has altered.
Recording throughAFile(const std::string& scenario,
                       const std::function<void(trace::RunInfo&)>& change = {})
{
    const auto run = recordScenario(openedPlan(scenario)).value().trace;
    auto about = run->about();
    if (change) {
        change(about);
    }
    const EventId last(run->size());
    std::ostringstream out;
    EXPECT_TRUE(trace::formats::saveLightcone(out, *run->fork(last, about), last));
    return {trace::formats::readLightcone(out.str(), "run").value().trace, nullptr};
}

const std::string loadWithAborts = R"(cluster two_phase_commit data="p1: a=5" clients=2{}
request transfer a b 10
until replied
load rate=50/s mix="{{transfer a b 1}}:1"{}
run 200ms
)";

TEST(OldTrace, IsRepeatedWithItsFormerDefaults)
{
    const auto plain = fmt::format(fmt::runtime(loadWithAborts), "", "");
    for (const bool logsAborts : {false, true}) {
        const auto recording =
            throughAFile(fmt::format(fmt::runtime(loadWithAborts),
                                     logsAborts ? "" : " logsAborts=false", " values=unique"),
                         [&](trace::RunInfo& about) {
                             about.scenario = plain;
                             about.savedBy = "";
                             std::erase_if(about.card.parameters, [&](const auto& each) {
                                 return !logsAborts && each.name == "logsAborts";
                             });
                         });
        EXPECT_FALSE(replay(recording).value().firstDifference) << logsAborts;
        EXPECT_EQ(courseOf(*repeatRecording(*recording.trace, {}).value()->trace()),
                  courseOf(*recording.trace));
        const auto session = sessionOfTrace(*recording.trace, EventId(recording.trace->size()));
        EXPECT_EQ(openedPlan(session)->notice, "");
    }
    const auto today = throughAFile(plain);
    EXPECT_EQ(today.trace->about().savedBy, trace::formats::currentRelease);
    EXPECT_EQ(migratedScenarioOf(today.trace->about()), plain);
    EXPECT_FALSE(replay(today).value().firstDifference);
}

TEST(OldTrace, IsRepeatedWithOtherWordsButNotWithOtherEvents)
{
    const std::string text = "cluster raft nodes=3\nrun 1s\n";
    const auto recorded = throughAFile(text).trace;
    for (const auto edit : allEdits) {
        const ProtocolWithEditedNotes protocol(*node::findProtocol("raft"), edit);
        const std::array<const node::Protocol*, 1> known{&protocol};
        const auto plan = preparePlan(parseScenario(text).value(), {}, known).value();
        EXPECT_EQ(repeatTrace(*recorded, plan, {}).value().firstDifference.has_value(),
                  edit == Edit::Add || edit == Edit::Remove);
    }
}

} // namespace
} // namespace lightcone::session::later_release
