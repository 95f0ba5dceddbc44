#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/trace/symptom_log.h"
#include "tests/engine/real/cluster/mirror/watched_raft.h"

namespace lightcone::real::cluster::mirror {
namespace {

using FromOutside = WatchedRaft;

TEST_F(FromOutside, TheEndOfAProcessIsNotTheActThatCutItsLink)
{
    bootAll();
    cluster.nodes[0]->disturbed("cut n1 n2");
    cluster.nodes[1]->disturbed("crash n2");
    watch(std::chrono::seconds(1));
    for (const auto node : {1U, 2U}) {
        watcher->world.applyInput(
            {.node = NodeId(node), .at = watcher->world.inputTime(), .what = ProcessEnded{}},
            watcher->trace.get());
    }
    const auto crashes = eventsOf(*watcher->trace, trace::Kind::Crash);
    EXPECT_FALSE(crashes.at(0).cause);
    EXPECT_TRUE(crashes.at(1).cause);
}

TEST_F(FromOutside, ALostConnectionIsDrawnAsACutAlsoInLaterParts)
{
    trace::SymptomNote note{{trace::disconnectedSymptom, "n1", "n3"}};
    MirroredRun run(plan);
    run.applyInput({.what = Remarked{note.text()}});
    MirroredRun part(run.world());
    EXPECT_TRUE(part.world().state().links.at(0).cut);
    EXPECT_TRUE(notesOf(*part.trace()).ends_with(note.text() + "\n"));
    note.status = trace::SymptomNote::Status::Resolved;
    part.applyInput({.what = Remarked{note.text()}});
    EXPECT_TRUE(part.world().state().links.empty());
}

} // namespace
} // namespace lightcone::real::cluster::mirror
