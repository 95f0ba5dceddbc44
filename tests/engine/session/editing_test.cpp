#include "tests/engine/session/edited_session.h"

#include <gmock/gmock.h>

namespace lightcone::session {
namespace {

using testing::HasSubstr;

// n3 leads first.
const std::string editedCluster = "# Title\ncluster  raft seed=1  # five nodes\n";

/// The lines after the cluster line, when the first fault has been given these times.
std::string withFirstFaultAt(const std::string& lines, int from, int to, NodeId node = {})
{
    EditedSession run(editedCluster + lines);
    run.runTo(2000);
    const auto edited =
        run.edit(ChangeFault{run.fault(0), instantAtMs(from), instantAtMs(to), {}, node});
    EXPECT_THAT(run.session->toScenarioText().value(), testing::StartsWith(editedCluster));
    return edited ? edited->text.substr(editedCluster.size()) : edited.error().message;
}

TEST(Editing, KeepsCommentsAndSpelling)
{
    EXPECT_EQ(withFirstFaultAt("# split\nat 0.5 s  partition n1,n2 | n3   for 0.20s # größer\n"
                               "at 0.9s   pause n4 for 0.1s\n",
                               1200, 1400, NodeId(5)),
              "at 0.9s   pause n4 for 0.1s\n# split\nat 1.2s partition n5,n2 | n3   for 0.20s # "
              "größer\n");
    EXPECT_EQ(withFirstFaultAt("at 0.5s crash leader # one\n  for 1s # two\n", 500, 700),
              "# one\nat 0.5s crash leader for 200ms # two\n");
    EXPECT_EQ(
        withFirstFaultAt("at 0.5s crash n1\nat 0.70s restart n1 # back\n", 400, 700, NodeId(2)),
        "at 400ms crash n2\nat 0.70s restart n2 # back\n");
}

TEST(Editing, PinsLaterActsToTheirTimesAndNodes)
{
    EXPECT_EQ(
        withFirstFaultAt("at 600ms pause n1 for 100ms\nat +900ms crash leader\nat +0.1s pause n2\n",
                         500, 1200, NodeId(3)),
        "at 500ms pause n3 for 700ms\nat 1.5s crash n3\nat +0.1s pause n2\n");
    EXPECT_EQ(withFirstFaultAt("run 1s\ncrash n1\nrun 500ms\nrestart n1\nrun 0.5s\n", 700, 1500),
              "at 700ms crash n1\nrun 300ms\nrun 500ms\nrestart n1\nrun 0.5s\n");
    EXPECT_EQ(withFirstFaultAt("at 500ms let old = leader\nat 600ms crash old\nat 1s restart old\n",
                               700, 1000),
              "at 500ms let old = leader\nat 700ms crash old\nat 1s restart old\n");
}

TEST(Editing, MarksWhatNoLongerApplies)
{
    const std::string two =
        "at 200ms crash n1 for 100ms\nat 1s crash n1 # again\nat 1.2s restart n1\n";
    EXPECT_THAT(
        withFirstFaultAt(two, 900, 1500),
        testing::MatchesRegex("at 900ms crash n1 for 600ms\n"
                              "# no longer applies .cannot crash n1: .*: at 1s crash n1 # again\n"
                              "# no longer applies .its fault was removed.: at 1.2s restart n1\n"));
    EXPECT_THAT(withFirstFaultAt(two, 1100, 1500), testing::StartsWith("cannot crash n1"));
    EXPECT_THAT(withFirstFaultAt(two, 900, 900), HasSubstr("ends after it begins"));
    EXPECT_THAT(withFirstFaultAt(two, 2100, 2200), HasSubstr("within the run"));
    EXPECT_THAT(
        withFirstFaultAt("at 500ms crash leader for 1s\nuntil any(term > 1)\npause n5\n", 1600,
                         1700),
        testing::MatchesRegex(
            "# no longer applies .this line would delay a later one.: .*until any.term > 1.\n"
            "at [0-9.]+ms pause n5\nat 1.6s crash n3 for 100ms\n"));
}

TEST(Editing, ARepairEndsOnlyItsOwnFault)
{
    EXPECT_EQ(withFirstFaultAt("at 200ms cut n1 n2\nat 300ms cut n3 n4\nat 1s heal\n", 250, 1250),
              "at 250ms cut n1 n2 for 1s\nat 300ms cut n3 n4\nat 1s heal n3 n4\n");
    EXPECT_EQ(withFirstFaultAt("at 200ms rule drop any to n1\nat 300ms rule drop any to n2\n"
                               "at 400ms unrule 2\nat 500ms unrule 1\n",
                               600, 700),
              "at 300ms rule drop any to n2 as rule2\nat 400ms unrule rule2\n"
              "at 600ms rule drop any to n1 as rule1\nat 700ms unrule rule1\n");
}

TEST(Editing, OverlappingCutsKeepTheirLengths)
{
    EXPECT_EQ(withFirstFaultAt(
                  "at 200ms partition {n1 n2}\nat 300ms heal\nat 1s isolate n4\nat 1.5s heal\n",
                  900, 1200),
              "at 900ms partition {n1 n2} for 300ms\nat 1s isolate n4\nat 1.5s heal\n");
    EditedSession run(editedCluster);
    run.click(200, "partition {n1 n2}");
    run.click(300, "isolate n4");
    run.click(600, "heal");
    run.runTo(1000);
    EXPECT_EQ(run.edit(ChangeFault{run.fault(1), instantAtMs(500), instantAtMs(800)}).value().text,
              editedCluster
                  + "at 200ms partition {n1 n2} for 400ms\nat 500ms isolate n4 for 300ms\n");
    const auto faults = run.faults();
    EXPECT_EQ(faults.at(0).to(), instantAtMs(600));
    EXPECT_EQ(faults.at(1).to(), instantAtMs(800));
}

TEST(Editing, DeletesAFaultWithARepairThatIsStillAhead)
{
    EditedSession run(editedCluster + "at 200ms crash n1 # why\nat 5s restart n1\n");
    run.runTo(500);
    EXPECT_EQ(run.edit(DeleteFault{run.fault(0)}).value().text, editedCluster + "# why\n");
    EXPECT_FALSE(run.edit(DeleteFault{EventId(1)}));
}

TEST(Editing, ClicksReadAsTimesAndOnlyLaterOnesAreRewritten)
{
    EditedSession run(editedCluster);
    run.session->runFor(Duration(499'999'123));
    run.click(0, "pause n1");
    run.click(700, "crash n2");
    run.click(900, "restart n2");
    run.runTo(1000);
    const auto text = run.editor().text();
    EXPECT_EQ(text, editedCluster + "at 500ms pause n1\nat 700ms crash n2\nat 900ms restart n2\n");
    EXPECT_EQ(trace::traceHash(*commandLineRun(text + "at 1s stop").trace), run.hash());
    const auto edited = run.edit(AddFault{*faults::actions::parseAct("isolate n4"),
                                          instantAtMs(600), instantAtMs(800)})
                            .value();
    EXPECT_THAT(
        edited.text,
        HasSubstr("at 600ms isolate n4 for 200ms\nat 700ms crash n2\nat 900ms restart n2\nat #"));
    EXPECT_EQ(edited.line, 3U);
    EXPECT_EQ(edited.fault, run.fault(1));
}

TEST(Editing, ALaterActOnAMessageFindsItByName)
{
    EditedSession run(editedCluster);
    ASSERT_TRUE(run.session->runUntil("kind == send and time > 500ms"));
    const auto message = run.state(EventId(run.branch().events))->flights.at(0).message;
    run.click(0, "drop #" + std::to_string(message.value));
    run.runTo(700);
    const auto edited =
        run.edit(AddFault{*faults::actions::parseAct("cut n1 n2"), instantAtMs(400)}).value();
    EXPECT_THAT(edited.text, HasSubstr("ms drop AppendEntries from n3 to n"));
    EXPECT_TRUE(edited.skipped.empty());
}

TEST(Editing, APreviewBeginsAtAKeyframeAndCanBeCancelled)
{
    EditedSession run(editedCluster
                      + "load rate=100/s\nexpect always n2.up\nrun 1.5s\ncrash n1\nrun 500ms\n");
    run.runTo(2000);
    const auto editor = run.editor();
    const ChangeFault earlier{run.fault(0), instantAtMs(1400)};
    const auto edited = run.edit(earlier).value();
    EXPECT_GT(edited.fork.value, edited.fault.value / 2);
    Progress progress;
    progress.cancelled = [] { return true; };
    EXPECT_EQ(editor.preview(earlier, progress).error().message, "cancelled");
}

TEST(Editing, ATypedTextOnlySimulates)
{
    const auto old = RunPrefix::from(commandLineRun(editedCluster + "run 1s"));
    EXPECT_EQ(runEditedText(old, "cluster paxos\ncrash n1").value().run.end, instantAtMs(1000));
    EXPECT_EQ(runEditedText(old, "cluster raft\nrun 300ms").value().run.end, instantAtMs(300));
    for (const auto* text : {"cluster program command=true", "cluster etcd"}) {
        EXPECT_THAT(runEditedText(old, text).error().message, HasSubstr("consent"));
    }
}

} // namespace
} // namespace lightcone::session
