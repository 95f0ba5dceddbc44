#include "engine/analysis/query/moment.h"
#include "engine/core/output_file.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/recorder/flight_head.h"
#include "engine/real/cluster/recorder/live_record.h"
#include "engine/session/watching/flight_recordings.h"
#include "engine/trace/event_text.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/hash.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/mirror/watched_raft.h"

#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>
#include <sstream>

namespace lightcone::session {

namespace {

using namespace std::chrono_literals;
using real::cluster::FlightHead;
using testing::HasSubstr;

/// Returns a recording with its head, all its inputs, and its first `stored` other blocks.
Bytes flightWith(BytesView file, std::size_t stored,
                 const std::function<void(FlightHead&)>& change = {})
{
    namespace formats = trace::formats;
    Bytes out(file.substr(0, 8));
    for (std::size_t at = 8, others = 0; at < file.size();) {
        const auto header = formats::readHeader(file.substr(at)).value();
        const auto block = file.substr(at, formats::blockHeaderSize + header.storedSize);
        const bool holdsInputs = header.kind == formats::BlockKind::Events && header.count == 0;
        if (at == 8 && change) {
            auto head =
                FlightHead::decode({header, 0, block.substr(formats::blockHeaderSize)}).value();
            change(head);
            out += head.encode();
        } else if (at == 8 || holdsInputs || others++ < stored) {
            out += block;
        }
        at += block.size();
    }
    return out;
}

/// Returns the last event before the listed inputs.
EventId lastStepOf(const trace::Trace& trace)
{
    auto last = trace.size();
    while (last > 0 && trace::textOf(trace[EventId(last)]).starts_with("recorded input: ")) {
        --last;
    }
    return EventId(last == trace.size() ? last : last - trace.about().members.size());
}

/// Counts the timers, syncs and arrivals at nodes, whether as events or as listed inputs.
std::array<std::size_t, 3> inputsIn(const trace::Trace& trace)
{
    std::array<std::size_t, 3> counts{};
    const auto lastStep = lastStepOf(trace);
    trace::forEach(trace, EventId(1), EventId(trace.size()), [&](EventId id, const auto& event) {
        const auto text = id > lastStep ? trace::textOf(event) : "";
        counts[0] += event.kind == trace::Kind::Timer || text.contains("TimerFired") ? 1U : 0U;
        counts[1] += event.kind == trace::Kind::Sync || text.contains("WritesSynced") ? 1U : 0U;
        const bool arrives = event.kind == trace::Kind::Deliver && !isClient(event.node);
        counts[2] += arrives || text.contains(" → ") ? 1U : 0U;
    });
    return counts;
}

/// Expects that the steps of `part` begin `whole`, apart from the wording of notes.
void expectBeginningOf(const trace::Trace& whole, const trace::Trace& part)
{
    const auto last = lastStepOf(part);
    ASSERT_LE(last.value, whole.size());
    trace::forEach(part, EventId(1), last, [&](EventId id, const trace::Event& event) {
        const auto& same = whole[id];
        ASSERT_TRUE(event.kind == same.kind && event.at == same.at && event.node == same.node
                    && event.peer == same.peer && event.cause == same.cause)
            << id.value;
    });
}

/// Returns the type with one field renamed at any depth, as if a later build had replaced it.
describe::ShapePtr withoutField(const describe::ShapePtr& shape, std::string_view name)
{
    auto changed = std::make_shared<describe::Shape>(*shape);
    for (auto& field : changed->fields) {
        field.name = field.name == name ? "former" : field.name;
        field.shape = withoutField(field.shape, name);
    }
    return changed;
}

class FlightOfAnotherBuild : public real::cluster::mirror::WatchedRaft
{
protected:
    static scenario::parser::PlanPtr planFor(const std::string& cluster)
    {
        return preparePlan(scenario::parser::parseScenario("cluster " + cluster + "\n").value())
            .value();
    }

    /// Records an idle second and a busy one, if the protocol takes puts.
    void fly(const std::string& line)
    {
        watcher.reset();
        plan = planFor(line);
        std::destroy_at(&cluster);
        std::construct_at(&cluster, *plan->protocol, plan->setup, 7);
        bootAll();
        watch(1s);
        idle = watcher->world.last();
        watch(500ms, requestOf(scenario::parser::SourceText{"put x 1"}, *plan).has_value());
        watch(1s);
        std::filesystem::remove_all(settings.folder);
        record.emplace(plan, settings, "demo");
        for (std::size_t count = 0; const auto& input : watcher->inputs) {
            record->applyInput(input);
            if (++count % 100 == 0) {
                record->flush({});
            }
        }
    }

    /// Changes the heads of all parts, and returns the last part.
    std::string rewrite(const std::function<void(FlightHead&)>& change,
                        std::size_t stored = SIZE_MAX)
    {
        const auto entries = listFlightRecordings(settings.folder);
        for (const auto& entry : entries) {
            const auto bytes = real::cluster::posixFilesystem().read(entry.path).value();
            EXPECT_TRUE(writeFile(entry.path, flightWith(bytes, stored, change)));
        }
        return std::ranges::max(entries, {}, &FlightRecordingFile::path).path;
    }

    /// Opens the recording as if a build with other steps had made it with these settings.
    Recording openAs(const std::string& line, std::size_t stored)
    {
        record.reset();
        const auto change = [&](FlightHead& head) {
            const auto other = planFor(line);
            head = FlightHead::of(*other->protocol, *other->setup, head.continues);
            changeSteps(head);
        };
        return openRecording(rewrite(change, stored)).value();
    }

    void expectTheBeginningOfTheRun(const Recording& opened) const
    {
        const auto last = lastStepOf(*opened.trace);
        EXPECT_FALSE(trace::firstDifference(*opened.trace, last, *watcher->trace, last));
    }

    void expectTheLastStates(const Recording& opened) const
    {
        EXPECT_EQ(opened.damage, std::nullopt);
        const auto state = opened.states->at(EventId(opened.trace->size()));
        const auto whole = watcher->world.state();
        for (std::size_t i = 0; i < plan->setup->members.size(); ++i) {
            EXPECT_TRUE(state.nodes.at(i).state == whole.nodes[i].state) << i;
        }
    }

    void expectTheWholeRun(const Recording& opened) const
    {
        EXPECT_EQ(opened.trace->size(), watcher->trace->size());
        expectTheBeginningOfTheRun(opened);
        expectTheLastStates(opened);
    }

    static void forgetProtocol(FlightHead& head) { head.protocol = "gone"; }
    static void changeSteps(FlightHead& head) { ++head.behaviour; }

    real::cluster::testing::TemporaryDirectory directory;
    WatchSettings settings{.folder = directory.path / "flights"};
    std::optional<real::cluster::LiveRecord> record;
    EventId idle;
};

TEST_F(FlightOfAnotherBuild, OpensWithoutTheCodeOfItsProtocol)
{
    for (const auto* line : {"raft nodes=3", "paxos mode=multi", "replication", "partitioning",
                             "load_balancer", "saga", "two_phase_commit"}) {
        SCOPED_TRACE(line);
        fly(line);
        record.reset();
        expectTheWholeRun(openRecording(rewrite(forgetProtocol)).value());
    }
}

TEST_F(FlightOfAnotherBuild, HasTheSameStatesAsItsInputsGiveAtEachEvent)
{
    fly("raft nodes=3");
    record.reset();
    const auto stored = openRecording(rewrite(changeSteps)).value();
    const auto repeated = openRecording(rewrite(changeSteps, 0)).value();
    for (std::uint64_t number = 1; number <= repeated.trace->size(); number += 41) {
        const auto ours = stored.states->at(EventId(number));
        const auto theirs = repeated.states->at(EventId(number));
        for (std::size_t i = 0; i < 3; ++i) {
            EXPECT_TRUE(ours.nodes.at(i).state == theirs.nodes.at(i).state) << number;
        }
    }
}

TEST_F(FlightOfAnotherBuild, ALaterPartOpensWithoutTheCodeToo)
{
    settings.eventsPerPart = 1000;
    fly("raft nodes=3");
    record.reset();
    const auto path = rewrite(changeSteps);
    const auto opened = openRecording(path).value();
    EXPECT_THAT(notesOf(*opened.trace), HasSubstr("a later part of a run"));
    expectTheLastStates(opened);
}

TEST_F(FlightOfAnotherBuild, KeepsItsEventsInACrash)
{
    fly("raft nodes=3");
    record->flush({});
    record->flush({});
    const auto opened = openRecording(rewrite(forgetProtocol)).value();
    EXPECT_THAT(opened.damage.value(), HasSubstr("states after event"));
    EXPECT_EQ(opened.trace->size(), watcher->trace->size());
    expectTheBeginningOfTheRun(opened);
}

/// Each node has 2.4 MB when the watch begins, and gets more at scattered keys.
class LargeFlight : public FlightOfAnotherBuild
{
protected:
    LargeFlight()
    {
        request = [](std::uint32_t number) {
            return fmt::format("put k{} v{}{}", number * 37 % 151, number,
                               std::string(10'000, 'v'));
        };
        bootAll();
        watch(1s);
        watch(1200ms, true);
        watcher = std::make_unique<real::cluster::mirror::LiveWatcher>(
            cluster, plan, real::cluster::WatchFrom::Now);
        EXPECT_TRUE(real::cluster::testing::eventually(
            [&] {
                watch(10ms); // other threads encode the checkpoints
                return watcher->world.isConsistentCut();
            },
            60s));
        watch(600ms, true);
        watch(200ms);
    }

    /// Records a part that begins with that input.
    void recordFrom(std::size_t first, std::uint64_t maxBacklog = UINT64_MAX)
    {
        std::filesystem::create_directories(settings.folder / "demo");
        real::cluster::mirror::ClusterMirror world(plan);
        std::optional<real::cluster::FlightFile> file;
        for (std::size_t i = 0; i < watcher->inputs.size(); ++i) {
            if (i == first) {
                file = real::cluster::FlightFile::create(
                           real::cluster::posixFilesystem(),
                           settings.folder / "demo" / flightPartName(1), world, false, maxBacklog)
                           .value();
            }
            world.applyInput(watcher->inputs[i], nullptr);
            if (file) {
                file->append(watcher->inputs[i], world);
                timesFull += file->isFull() ? 1U : 0U;
                ASSERT_TRUE((i % 100 != 0 && !file->isFull()) || file->flush());
                ASSERT_FALSE(file->isFull());
            }
        }
        ASSERT_GT(world.largestState(), std::size_t{2} << 20);
        ASSERT_TRUE(file.value().finish());
        repeated = openRecording(rewrite({})).value();
        ASSERT_TRUE(std::dynamic_pointer_cast<const real::cluster::mirror::MirroredStates>(
            repeated.states));
        stored = openRecording(rewrite(forgetProtocol)).value();
        last = EventId(repeated.trace->size());
        EXPECT_FALSE(trace::firstDifference(*stored.trace, EventId(stored.trace->size()),
                                            *repeated.trace, last));
    }

    void expectTheRepeatedStates(const trace::StateSource& states) const
    {
        for (const auto event : {EventId(last.value / 2), last, EventId(last.value / 3)}) {
            const auto ours = states.at(event);
            const auto theirs = repeated.states->at(event);
            states.visitFields({&event, 1}, [&](EventId, const trace::MemberFields& fields) {
                for (const auto id : plan->setup->ids()) {
                    const auto& state = theirs.node(id)->state;
                    EXPECT_TRUE(ours.node(id)->state == state) << event.value;
                    EXPECT_TRUE(!state.exists()
                                || fields.field(id, "store") == *state.find("store"));
                }
                return true;
            });
        }
    }

    [[nodiscard]] Bytes saved(const Recording& run) const
    {
        std::ostringstream out;
        EXPECT_TRUE(
            trace::formats::saveLightcone(out, *run.trace, last, {.states = run.states.get()}));
        return out.str();
    }

    Recording repeated;
    Recording stored;
    EventId last;
    std::size_t timesFull = 0;
};

TEST_F(LargeFlight, OpensWholeAndIsSavedWithoutTheCodeOfItsProtocol)
{
    recordFrom(0);
    expectTheWholeRun(stored);
    expectTheRepeatedStates(*stored.states);
    for (const auto& run : {stored, repeated}) {
        expectTheRepeatedStates(*trace::formats::readLightcone(saved(run), "").value().states);
    }
}

TEST_F(LargeFlight, AnswersQueriesFromItsStoredStates)
{
    recordFrom(0);
    const auto asked =
        analysis::query::Query::parse(
            "n2.commitIndex < n1.commitIndex or n3.logStart > 1 or n1.commitIndex < n3.commitIndex",
            analysis::query::QueryContext::forRun(plan->about, analysis::query::Scope::Both))
            .value();
    const auto periodsIn = [&](const Recording& run) {
        std::vector<analysis::query::MatchInterval> periods;
        EXPECT_TRUE(analysis::query::extendMatchIntervals(
            asked, {run.trace, run.states.get(), last}, {}, periods));
        return periods;
    };
    const auto periods = periodsIn(stored);
    EXPECT_GT(periods.size(), 2U);
    EXPECT_TRUE(periods == periodsIn(repeated));
}

TEST_F(LargeFlight, APartBeyondTheLimitIsCompletedWhileTheNextOneGrows)
{
    settings.maxBytes = 100'000;
    record.emplace(plan, settings, "demo");
    for (const auto& input : watcher->inputs) {
        record->applyInput(input);
        record->flush({});
    }
    record.reset();
    rewrite(forgetProtocol);
    const auto parts = listFlightRecordings(settings.folder);
    EXPECT_EQ(parts.size(), 2U);
    for (const auto& part : parts) {
        EXPECT_EQ(openRecording(part.path).value().damage, std::nullopt);
    }
}

TEST_F(LargeFlight, ALaterPartOpensWholeToo)
{
    recordFrom(watcher->inputs.size() - 300);
    expectTheLastStates(stored);
    expectTheRepeatedStates(*stored.states);
}

TEST_F(LargeFlight, ARecorderThatFallsBehindIsWaitedForAndKeepsAllStates)
{
    recordFrom(0, std::uint64_t{1} << 20);
    EXPECT_GT(timesFull, 10U);
    expectTheWholeRun(stored);
    expectTheRepeatedStates(*stored.states);
}

TEST_F(LargeFlight, HasItsStatesOnceSoThatDamageThereCostsAllOfThem)
{
    namespace formats = trace::formats;
    recordFrom(0);
    auto file = saved(repeated);
    std::size_t stateBytes = 0;
    for (auto at = formats::preambleSize;
         const auto header = formats::readHeader(BytesView(file).substr(at));) {
        at += formats::blockHeaderSize + header->storedSize;
        if (header->holdsStates() && std::exchange(stateBytes, stateBytes + header->rawSize) == 0) {
            file[at - 1] ^= 1;
        }
    }
    EXPECT_LT(stateBytes, 2 * 3 * watcher->world.largestState());
    const auto opened = formats::readLightcone(file, "").value();
    EXPECT_THAT(opened.damage.value(), HasSubstr(fmt::format("{:03} are lost", last.value % 1000)));
    EXPECT_FALSE(opened.states);
}

TEST_F(FlightOfAnotherBuild, NamesItsTruncationAlsoIfNoStepIsRepeated)
{
    fly("raft nodes=3");
    record.reset();
    const auto path = rewrite(forgetProtocol, 12);
    const auto size = std::filesystem::file_size(path);
    std::ofstream(path, std::ios::app) << "LCb";
    EXPECT_THAT(openRecording(path).value().damage.value(),
                HasSubstr(fmt::format("byte {},", size)));
}

TEST_F(FlightOfAnotherBuild, IsPrivate)
{
    fly("raft nodes=3");
    record.reset();
    const auto path = listFlightRecordings(settings.folder).at(0).path;
    using std::filesystem::perms;
    for (const auto& each : {path, path.parent_path()}) {
        EXPECT_EQ(std::filesystem::status(each).permissions() & ~perms::owner_all, perms::none);
    }
}

TEST_F(FlightOfAnotherBuild, WithOnlyInputsOpensWholeIfNoStepDiffers)
{
    for (const auto* line :
         {"paxos mode=multi reads=lease", "raft nodes=3 readMode=lease mistake=forgetsVote"}) {
        SCOPED_TRACE(line);
        fly(line);
        expectTheWholeRun(openAs(line, 0));
    }
}

TEST_F(FlightOfAnotherBuild, IsRepeatedAfterItsTypesAndParametersHaveChanged)
{
    settings.eventsPerPart = 1000;
    fly("raft nodes=3");
    record.reset();
    const auto stored = openRecording(rewrite(changeSteps)).value();
    const auto changeTypes = [](FlightHead& head) {
        auto& layout = head.layout;
        layout.input = withoutField(layout.input, "paused");
        layout.state = withoutField(layout.state, "handsOver");
        layout.disk = withoutField(layout.disk, "receiving");
        layout.message = withoutField(layout.message, "conflictTerm");
        layout.request = withoutField(layout.request, "server");
        layout.write = withoutField(layout.write, "keepAfter");
        auto parameters = std::make_shared<describe::Shape>(*layout.parameters);
        parameters->fields.insert(
            parameters->fields.begin(),
            {"checksNewMajority", describe::shapeOfKind(describe::ShapeKind::Bool)});
        layout.parameters = parameters;
        head.parameters.insert(0, 1, '\1');
    };
    const auto repeated = openRecording(rewrite(changeTypes, 0)).value();
    EXPECT_EQ(trace::traceHash(*repeated.trace), trace::traceHash(*stored.trace));
    expectTheLastStates(repeated);
}

// The recorded acceptors tell every learner of a vote, and the repeated ones only the leader.
TEST_F(FlightOfAnotherBuild, WithOnlyInputsListsThoseAfterTheFirstDifference)
{
    fly("paxos mode=multi learning=everyone");
    const auto opened = openAs("paxos mode=multi", 0);
    const auto last = lastStepOf(*opened.trace);
    EXPECT_THAT(opened.damage.value(), HasSubstr(fmt::format("after event {},", last.value)));
    EXPECT_GE(last, idle);
    EXPECT_LT(last.value, watcher->trace->size());
    expectTheBeginningOfTheRun(opened);
    EXPECT_EQ(eventsOf(*opened.trace, trace::Kind::Gap).size(), plan->setup->members.size());
    EXPECT_EQ(inputsIn(*opened.trace), inputsIn(*watcher->trace));
    EXPECT_TRUE(opened.states->at(EventId(opened.trace->size())).nodes.at(0).state.exists());
}

TEST_F(FlightOfAnotherBuild, KeepsItsStoredEventsBeyondADifferenceAndListsEachLaterInputOnce)
{
    fly("paxos mode=multi learning=everyone");
    record.reset();
    const auto path = rewrite({});
    const auto whole = real::cluster::posixFilesystem().read(path).value();
    EventId longest;
    for (const std::size_t stored : {1U, 6U, 12U, 24U, 36U, 48U}) {
        SCOPED_TRACE(stored);
        ASSERT_TRUE(writeFile(path, whole));
        const auto opened = openAs("paxos mode=multi", stored);
        const auto alone = openRecording(rewrite(forgetProtocol)).value();
        EXPECT_GE(lastStepOf(*opened.trace), lastStepOf(*alone.trace));
        for (const auto& each : {opened, alone}) {
            expectTheBeginningOfTheRun(each);
            EXPECT_EQ(inputsIn(*each.trace), inputsIn(*watcher->trace));
        }
        longest = lastStepOf(*alone.trace);
    }
    EXPECT_GT(longest, lastStepOf(*openAs("paxos mode=multi", 0).trace));
}

class ReleasedFlight : public testing::Test
{
protected:
    static Bytes contentOf(const std::filesystem::path& path)
    {
        return real::cluster::posixFilesystem().read(path).value();
    }

    [[nodiscard]] Bytes keptFile(std::string_view release, const std::string& name) const
    {
        const auto command =
            fmt::format("tar -xf '{}/tests/data/released/{}.tar.xz' -C '{}' {}",
                        LIGHTCONE_SOURCE_DIR, release, directory.path.string(), name);
        EXPECT_EQ(std::system(command.c_str()), 0);
        return contentOf(directory.path / name);
    }

    [[nodiscard]] Recording open(BytesView content) const
    {
        const auto path = directory.path / "copy.flight";
        EXPECT_TRUE(writeFile(path, content));
        return openRecording(path).value();
    }

    real::cluster::testing::TemporaryDirectory directory;
};

TEST_F(ReleasedFlight, Of02IsRepeatedFromItsInputs)
{
    const auto opened = open(
        contentOf(LIGHTCONE_SOURCE_DIR "/tests/engine/real/cluster/source/release_0.2.flight"));
    EXPECT_EQ(opened.damage, std::nullopt);
    EXPECT_EQ(opened.trace->size(), 990U);
    EXPECT_EQ(lastStepOf(*opened.trace), EventId(990));
    EXPECT_EQ(opened.trace->about().parameters.find("catchUpWindow")->asUInt(), 0U);
}

// The run has faults, whose events release 0.3 described in less detail.
TEST_F(ReleasedFlight, Of03IsRepeatedBeyondItsFaultsAfterATruncation)
{
    const auto file = keptFile("0.3", "traces/raft-flight.flight");
    const auto whole = open(file);
    const auto opened = open(BytesView(file).substr(0, file.size() * 7 / 10));
    const EventId last(opened.trace->size());
    EXPECT_EQ(lastStepOf(*opened.trace), last);
    EXPECT_GT(last.value, 10'000U);
    expectBeginningOf(*whole.trace, *opened.trace);
    const auto state = opened.states->at(last);
    ASSERT_NE(state.node(NodeId(2)), nullptr);
    EXPECT_TRUE(*state.node(NodeId(2))->state.find("round")
                == *whole.states->at(last).node(NodeId(2))->state.find("round"));
}

// The file has all 758 events, but states only up to event 404.
TEST_F(ReleasedFlight, Of05ContinuesItsStoredStatesWithRepeatedOnes)
{
    const auto opened = open(keptFile("0.5", "traces/recorder-fell-behind.flight"));
    EXPECT_EQ(opened.damage, std::nullopt);
    std::ostringstream out;
    ASSERT_TRUE(trace::formats::saveLightcone(out, *opened.trace, EventId(758),
                                              {.states = opened.states.get()}));
    const auto saved = trace::formats::readLightcone(out.str(), "").value();
    const std::array events{EventId(404), EventId(405), EventId(758)};
    std::vector<bool> hasLaterField;
    opened.states->visit(events, [&](EventId event, const trace::ClusterState& state) {
        const auto& first = state.node(NodeId(1))->state;
        EXPECT_TRUE(first == saved.states->at(event).node(NodeId(1))->state) << event.value;
        hasLaterField.push_back(first.find("pace") != nullptr);
        return true;
    });
    EXPECT_EQ(hasLaterField, (std::vector{false, true, true}));
}

// Each file is a later part of a run under load, so it begins with the nodes' states and disks.
TEST_F(ReleasedFlight, Of08HasTheKeptLayoutOfItsProtocol)
{
    for (const std::string id : {"raft", "paxos", "replication", "partitioning", "load_balancer",
                                 "saga", "two_phase_commit"}) {
        SCOPED_TRACE(id);
        const auto file =
            contentOf(LIGHTCONE_SOURCE_DIR "/tests/data/flights/0.8/" + id + ".flight");
        const auto stored = open(file);
        EXPECT_EQ(stored.damage, std::nullopt);
        const auto repeated = open(flightWith(file, 0));
        EXPECT_EQ(repeated.damage, std::nullopt);
        expectBeginningOf(*stored.trace, *repeated.trace);
        EXPECT_EQ(inputsIn(*repeated.trace), inputsIn(*stored.trace));
    }
}

TEST_F(ReleasedFlight, Of08OpensWhereverItIsTruncated)
{
    const auto file = keptFile("0.8", "traces/real_raft_recording.flight");
    const auto whole = open(file);
    ASSERT_EQ(whole.damage, std::nullopt);
    EventId before;
    for (const auto size : {file.size() / 4, file.size() / 2, file.size() - 3}) {
        SCOPED_TRACE(size);
        const auto opened = open(BytesView(file).substr(0, size));
        EXPECT_TRUE(opened.damage);
        expectBeginningOf(*whole.trace, *opened.trace);
        const auto last = lastStepOf(*opened.trace);
        EXPECT_GT(last.value, before.value);
        before = last;
        std::ostringstream out;
        ASSERT_TRUE(trace::formats::saveLightcone(out, *opened.trace, last,
                                                  {.states = opened.states.get()}));
        const auto saved = trace::formats::readLightcone(out.str(), "").value();
        for (const auto& states : {opened.states, saved.states}) {
            for (const auto id : {NodeId(1), NodeId(2), NodeId(3)}) {
                EXPECT_TRUE(*states->at(last).node(id)->state.find("log")
                            == *whole.states->at(last).node(id)->state.find("log"));
            }
        }
    }
    EXPECT_EQ(before.value, whole.trace->size());
}

TEST_F(FlightOfAnotherBuild, WithOnlyInputsSaysWhatOpensIt)
{
    fly("raft nodes=3");
    record.reset();
    EXPECT_THAT(openRecording(rewrite(forgetProtocol, 0)).error().message,
                HasSubstr("open it with the release that recorded it"));
}

} // namespace

} // namespace lightcone::session
