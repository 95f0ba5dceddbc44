#include "engine/real/cluster/recorder/flight_reader.h"
#include "engine/render/drawing/absence.h"
#include "engine/session/watching/flight_folder.h"
#include "engine/trace/hash.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/mirror/known_truth.h"

namespace lightcone::real::cluster::mirror {
namespace {

using namespace std::chrono_literals;

using ::testing::HasSubstr;
using ::testing::Not;
using trace::Kind;

class LateInputs : public ::testing::Test
{
protected:
    void begin()
    {
        run.bootAll();
        run.pass(2s);
        leader = run.leader();
        follower = (leader + 1) % 3;
    }

    void stallAll(bool stalled)
    {
        for (std::size_t place = 0; place < 3; ++place) {
            run.watcher.setStalled(place, stalled);
        }
    }

    void pauseBriefly(std::size_t place)
    {
        run.cluster.nodes[place]->setPaused(true);
        run.pass(40ms);
        run.cluster.nodes[place]->setPaused(false);
    }

    void expectNoHarm() const
    {
        const auto story = run.story();
        EXPECT_THAT(story.outages, ::testing::IsEmpty());
        for (const auto& each : explain::episodes::flattened(story.episodes)) {
            EXPECT_TRUE(each.kind == explain::episodes::EpisodeKind::Start
                        || each.kind == explain::episodes::EpisodeKind::OfProtocol)
                << run.narration();
        }
    }

    /// Writes what waits.
    std::size_t keptFiles()
    {
        run.record.captures().write();
        EXPECT_TRUE(testing::eventually([this] {
            run.record.flush({});
            return run.record.status().captureReason.empty();
        }));
        return run.record.status().capturedFiles.size();
    }

    cluster::testing::TemporaryDirectory directory;
    KnownTruth run{7, {.folder = directory.path / "flights"}};
    std::size_t leader = 0;
    std::size_t follower = 0;
};

TEST_F(LateInputs, AStallIsNotKnownAndThenFilledIn)
{
    begin();
    const auto unknown = [this] {
        auto notes = run.all(Kind::Note);
        std::erase_if(notes, [this](EventId id) {
            const auto lane = trace::laneAtContact(run.shown(), id);
            return !lane || lane->life == trace::Life::Up;
        });
        return notes;
    };
    run.watcher.setStalled(leader, true);
    run.pass(4s);
    const auto note = run.shown()[unknown().at(0)];
    EXPECT_LT(std::chrono::abs(note.at - Instant(2s)), 100ms);
    EXPECT_EQ(render::downNodeLabels(run.plan->about, note, {}).state, "no contact");
    EXPECT_THAT(run.narration(), HasSubstr("Lightcone loses contact"));
    expectNoHarm();
    run.watcher.setStalled(leader, false);
    run.pass(1s);
    EXPECT_THAT(unknown(), ::testing::IsEmpty());
    EXPECT_THAT(run.narration(), ::testing::ContainsRegex("had no contact with n. for 4"));
    expectNoHarm();
}

TEST_F(LateInputs, AHostWhoseLinkWasDownRemainsTheCause)
{
    begin();
    run.cluster.unplugged = run.plan->setup->members.at(leader).id;
    run.watcher.setStalled(leader, true);
    run.pass(4s);
    run.cluster.unplugged = {};
    run.pass(2s);
    run.watcher.setStalled(leader, false);
    run.pass(1s);
    EXPECT_THAT(run.narration(), ::testing::ContainsRegex("other nodes reached n. for (3.9|4)"));
    EXPECT_THAT(run.narration(), HasSubstr("took over"));
    EXPECT_THAT(run.narration(), Not(HasSubstr("cause is not known")));
}

TEST_F(LateInputs, AnOutageInAStallIsToldAfterwards)
{
    begin();
    run.cluster.nodes[follower]->slowDisk(50ms);
    run.cluster.nodes[(follower + 1) % 3]->slowDisk(50ms);
    run.pass(20ms); // a request is under way
    stallAll(true);
    run.pass(1s);
    run.cluster.loss = 1;
    run.pass(3s);
    run.cluster.loss = 0;
    run.pass(2s);
    expectNoHarm();
    stallAll(false);
    run.pass(1s);
    const auto outage = run.story().outages.at(0);
    EXPECT_LT(std::chrono::abs(outage.from - Instant(3s)), 200ms);
    EXPECT_GT(outage.to, Instant(6s));
}

TEST_F(LateInputs, ACrashStandsAtTheLastSignOfLifeAndHasAnInterval)
{
    begin();
    run.watcher.setStalled(follower, true);
    run.pass(3s);
    run.cluster.nodes[follower]->crash();
    run.pass(2s);
    run.cluster.nodes[follower]->boot(true);
    run.pass(1s);
    run.watcher.setStalled(follower, false);
    run.pass(1s);
    EXPECT_LT(std::chrono::abs(run.shown()[run.all(Kind::Crash).at(0)].at - Instant(5s)), 100ms);
    EXPECT_EQ(run.shown()[run.all(Kind::Restart).at(0)].at, Instant(7s));
    EXPECT_THAT(run.narration(),
                ::testing::AllOf(HasSubstr("may be up to 2."), HasSubstr("loses contact"),
                                 Not(HasSubstr("filled in"))));
}

TEST_F(LateInputs, ANodeThatDiesInAStallFailsWhenItsPeersLastHeardIt)
{
    using explain::episodes::Episode;
    begin();
    stallAll(true);
    run.pass(4s);
    run.cluster.nodes[leader]->crash();
    run.pass(2s);
    stallAll(false);
    run.pass(3s);
    const auto episodes = run.story().episodes;
    const auto fault =
        std::ranges::find(episodes, explain::episodes::EpisodeKind::Fault, &Episode::kind);
    ASSERT_NE(fault, episodes.end());
    EXPECT_LT(std::chrono::abs(fault->from - Instant(6s)), 200ms);
    EXPECT_EQ(run.shown()[fault->event].at, fault->from);
    EXPECT_FALSE(fault->consequences.empty());
    EXPECT_THAT(run.narration(), HasSubstr("may be up to"));
}

TEST_F(LateInputs, TheRunBeginsEarlierForAnOlderRecord)
{
    run.watcher.setStalled(0, true);
    run.cluster.nodes[0]->boot(false);
    run.cluster.pass(3s);
    run.cluster.nodes[1]->boot(false);
    run.cluster.nodes[2]->boot(false);
    run.pass(3s);
    run.shown().annotations().put({run.all(Kind::Start).at(0), {}, "n2"});
    run.watcher.setStalled(0, false);
    run.pass(1s);
    const auto starts = run.all(Kind::Start);
    EXPECT_EQ(run.timeOf(run.shown()[starts.at(0)].at), 0s);
    EXPECT_EQ(run.timeOf(run.shown()[starts.at(1)].at), 3s);
    EXPECT_EQ(run.shown().annotations().upTo(starts.at(2)).at(0).event, starts[1]);
    EXPECT_THAT(run.narration(), Not(HasSubstr("contact")));
}

TEST_F(LateInputs, NotesFollowAndTheOldTraceStays)
{
    begin();
    run.watcher.setStalled(leader, true);
    run.pass(3s);
    pauseBriefly(follower);
    run.pass(1s);
    const auto old = run.record.mirrored().trace();
    const auto pause = run.all(Kind::Pause).at(0);
    old->annotations().put({pause, run.all(Kind::Resume).at(0), "mine"});
    const auto hash = trace::traceHash(*old);
    run.watcher.setStalled(leader, false);
    run.pass(1s);
    EXPECT_EQ(trace::traceHash(*old), hash);
    EXPECT_GT(run.all(Kind::Pause).at(0), pause);
    const trace::Annotation moved{run.all(Kind::Pause).at(0), run.all(Kind::Resume).at(0), "mine"};
    EXPECT_EQ(run.shown().annotations().upTo(EventId(run.shown().size())), std::vector{moved});
}

TEST_F(LateInputs, ATriggerFiresOnceForEachEvent)
{
    begin();
    const std::string text = "kind == pause";
    run.record.captures().setTrigger(
        {text, 100ms, 100ms},
        analysis::query::Query::parse(
            text,
            analysis::query::QueryContext::forRun(run.plan->about, analysis::query::Scope::Both))
            .value());
    for (const auto paused : {follower, leader}) {
        run.watcher.setStalled(leader, true);
        run.pass(1s);
        pauseBriefly(paused);
        run.pass(2s);
        EXPECT_EQ(keptFiles(), 1U);
        run.watcher.setStalled(leader, false);
        run.pass(1s);
        EXPECT_EQ(keptFiles(), paused == leader ? 2U : 1U);
    }
}

TEST_F(LateInputs, TheFlightRecordingOpensAsTheRebuiltRun)
{
    begin();
    run.watcher.setStalled(leader, true);
    run.pass(3s);
    run.watcher.setStalled(leader, false);
    run.pass(1s);
    run.record.flush({});
    const auto folder = std::filesystem::directory_iterator(directory.path / "flights")->path();
    const auto opened = cluster::openFlight(folder / session::flightPartName(2)).value();
    EXPECT_EQ(trace::traceHash(*opened.trace), trace::traceHash(run.shown()));
}

TEST_F(LateInputs, ALaterPartIsRewoundAtMostToItsBeginning)
{
    begin();
    MirroredRun part(run.watcher.world);
    const auto first = run.watcher.inputs.size();
    run.pass(3s);
    for (const auto& input : std::span(run.watcher.inputs).subspan(first)) {
        part.applyInput(input);
    }
    for (const auto time : {1s, 4s}) {
        std::deque<Input> undone;
        const auto again = part.rewound(Instant(time), undone);
        EXPECT_GE(undone.at(0).at, std::max(Instant(time), part.origin() + 1ns));
        for (const auto& input : undone) {
            again->applyInput(input);
        }
        EXPECT_EQ(trace::traceHash(*again->trace()), trace::traceHash(*part.trace()));
        EXPECT_EQ(again->view().frameAt(part.world().last())->world.fingerprint(NodeId(1)),
                  part.world().fingerprint(NodeId(1)));
    }
}

} // namespace
} // namespace lightcone::real::cluster::mirror
