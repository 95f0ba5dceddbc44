#include "engine/analysis/query/moment.h"
#include "engine/core/output_file.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/recorder/live_record.h"
#include "engine/real/cluster/released.h"
#include "engine/session/watching/flight_recordings.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/hash.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/mirror/watched_raft.h"

#include <gmock/gmock.h>

#include <sstream>

namespace lightcone::session {

/// The first block of a flight recording.
struct StoredFlightHead
{
    std::uint64_t inputShape = 0;
    std::string protocol{};
    std::uint64_t shapes = 0;
    Bytes parameters{};
    bool continues = false;
};
BOOST_DESCRIBE_STRUCT(StoredFlightHead, (), (inputShape, protocol, shapes, parameters, continues))

namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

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
    std::string rewrite(const std::function<void(StoredFlightHead&)>& change, bool onlyInputs)
    {
        namespace formats = trace::formats;
        const auto entries = listFlightRecordings(settings.folder);
        for (const auto& entry : entries) {
            const auto bytes = real::cluster::posixFilesystem().read(entry.path).value();
            auto out = bytes.substr(0, 8);
            for (std::size_t at = 8; at < bytes.size();) {
                const auto header = formats::readHeader(BytesView(bytes).substr(at)).value();
                const auto block = bytes.substr(at, formats::blockHeaderSize + header.storedSize);
                if (at == 8) {
                    const auto stored = BytesView(block).substr(formats::blockHeaderSize);
                    const auto raw = formats::unpack({header, 0, stored}).value();
                    auto head = describe::fromBytes<StoredFlightHead>(raw).value();
                    change(head);
                    out += formats::makeBlock(header.kind, {}, 0, describe::toBytes(head));
                } else if (!onlyInputs
                           || (header.kind == formats::BlockKind::Events && header.count == 0)) {
                    out += block;
                }
                at += block.size();
            }
            EXPECT_TRUE(writeFile(entry.path, out));
        }
        return std::ranges::max(entries, {}, &FlightRecordingFile::path).path;
    }

    /// As release 0.2 would have recorded these inputs for Raft or Paxos with these settings.
    Recording openAsReleased(const std::string& line)
    {
        record.reset();
        const auto path = rewrite(
            [&](StoredFlightHead& head) {
                auto card = planFor(head.protocol)->protocol->card();
                auto state = std::make_shared<describe::Shape>(*card.state);
                state->fields.resize(state->fieldIndex("feeds").value());
                card.state = state;
                card.behaviour = head.protocol == "raft" ? 6 : 7;
                head.shapes = real::cluster::watchedShapes(card);
                head.parameters.clear();
                describe::encode(planFor(line)->setup->parameters, head.parameters);
            },
            true);
        return openRecording(path).value();
    }

    void expectTheBeginningOfTheRun(const Recording& opened) const
    {
        const EventId last(opened.trace->size());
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

    static void forgetProtocol(StoredFlightHead& head) { head.protocol = "gone"; }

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
        expectTheWholeRun(openRecording(rewrite(forgetProtocol, false)).value());
    }
}

TEST_F(FlightOfAnotherBuild, HasTheSameStatesAsItsInputsGiveAtEachEvent)
{
    fly("raft nodes=3");
    record.reset();
    const auto stored = openRecording(rewrite([](auto& head) { ++head.shapes; }, false)).value();
    const auto repeated = openRecording(rewrite([](auto& head) { --head.shapes; }, true)).value();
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
    const auto path = rewrite([](auto& head) { ++head.inputShape; }, false);
    const auto opened = openRecording(path).value();
    EXPECT_THAT(notesOf(*opened.trace), HasSubstr("a later part of a run"));
    expectTheLastStates(opened);
}

TEST_F(FlightOfAnotherBuild, KeepsItsEventsInACrash)
{
    fly("raft nodes=3");
    record->flush({});
    record->flush({});
    const auto opened = openRecording(rewrite(forgetProtocol, false)).value();
    EXPECT_THAT(opened.damage.value(), HasSubstr("The file is incomplete"));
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
        repeated = openRecording(rewrite([](auto&) {}, false)).value();
        ASSERT_TRUE(std::dynamic_pointer_cast<const real::cluster::mirror::MirroredStates>(
            repeated.states));
        stored = openRecording(rewrite(forgetProtocol, false)).value();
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
    rewrite(forgetProtocol, false);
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

TEST_F(FlightOfAnotherBuild, OfTheReleaseOpensWhole)
{
    const auto opened =
        openRecording(LIGHTCONE_SOURCE_DIR "/tests/engine/real/cluster/source/release_0.2.flight")
            .value();
    EXPECT_EQ(opened.damage, std::nullopt);
    EXPECT_EQ(opened.trace->size(), 990U);
    EXPECT_TRUE(eventsOf(*opened.trace, trace::Kind::Gap).empty());
}

TEST_F(FlightOfAnotherBuild, OfRelease06IsRepeated)
{
    fly("raft nodes=3 release=0.6");
    record.reset();
    const auto asReleased = [](StoredFlightHead& head) {
        head.inputShape = 0xE66E0F191D47B25D;
        head.shapes = 0xAD1F379BA4856231;
    };
    expectTheWholeRun(openRecording(rewrite(asReleased, true)).value());
}

TEST_F(FlightOfAnotherBuild, OfTheReleaseIsRepeatedWithItsStep)
{
    fly("raft nodes=3 readMode=lease mistake=leaseGuardsOnlyHigherTerms catchUpWindow=0");
    expectTheWholeRun(openAsReleased("raft nodes=3 readMode=lease"));
}

TEST_F(FlightOfAnotherBuild, OfTheReleaseOpensWholeIfNoStepDiffers)
{
    for (const auto* line :
         {"paxos mode=multi reads=lease", "raft nodes=3 readMode=lease mistake=forgetsVote"}) {
        SCOPED_TRACE(line);
        fly(line + std::string(" catchUpWindow=0"));
        expectTheWholeRun(openAsReleased(line));
    }
}

// The recorded acceptors tell every learner of a vote, and the repeated ones only the leader.
TEST_F(FlightOfAnotherBuild, OfTheReleaseOpensUpToTheFirstDifference)
{
    fly("paxos mode=multi reads=lease learning=everyone catchUpWindow=0");
    const auto opened = openAsReleased("paxos mode=multi reads=lease");
    EXPECT_THAT(opened.damage.value(),
                HasSubstr(fmt::format("after event {}; use release 0.2 to open the rest",
                                      opened.trace->size())));
    EXPECT_GE(opened.trace->size(), idle.value);
    EXPECT_LT(opened.trace->size(), watcher->trace->size());
    expectTheBeginningOfTheRun(opened);
}

TEST_F(FlightOfAnotherBuild, WithOnlyInputsSaysWhatOpensIt)
{
    fly("raft nodes=3");
    record.reset();
    EXPECT_THAT(openRecording(rewrite(forgetProtocol, true)).error().message,
                HasSubstr("open it with the release that recorded it"));
}

} // namespace

} // namespace lightcone::session
