#include "engine/analysis/requests/request_analysis.h"
#include "engine/analysis/requests/request_model.h"
#include "engine/trace/event_text.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"
#include "tests/engine/analysis/requests/trials.h"

#include <gmock/gmock.h>

namespace lightcone::analysis::requests {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::IsEmpty;

/// Describes each fault as "crash n3 1000-2000", with its occurrences in milliseconds.
std::vector<std::string> summariesOf(const FaultList& list)
{
    std::vector<std::string> all;
    for (const auto& fault : list.all()) {
        auto& text = all.emplace_back(toText(fault.first().act));
        for (const auto& each : fault.occurrences) {
            text += fmt::format(" {}-", each.from.time_since_epoch() / 1ms);
            text += each.to ? std::to_string(each.to->time_since_epoch() / 1ms) : "";
        }
        text += fault.isInjected ? "" : " observed";
    }
    return all;
}

struct ListedRun
{
    explicit ListedRun(const std::string& text)
        : recording(test::recorded(text))
        , list(RequestModel(trace()).faults())
    {
        EXPECT_FALSE(test::refusedLineOf(*recording.run)) << text;
    }

    [[nodiscard]] const trace::Trace& trace() const { return *recording.trace; }
    [[nodiscard]] std::vector<std::string> summaries() const { return summariesOf(*list); }

    [[nodiscard]] std::vector<std::string> joinedLines(std::size_t fault) const
    {
        std::vector<std::string> lines;
        for (const auto act : list->all()[fault].first().joinedActs) {
            lines.push_back(trace::textOf(trace()[act]));
        }
        return lines;
    }

    session::Recording recording;
    std::shared_ptr<const FaultList> list;
};

std::vector<std::string> faultsOfRaft(const std::string& lines)
{
    return ListedRun("cluster raft nodes=3\n" + lines + "\nat 9s stop\n").summaries();
}

TEST(FaultList, EachKindLastsUntilItsRepair)
{
    for (const std::string fault :
         {"crash n1", "pause n1", "isolate n1", "cut n1 n2", "cut n1 -> c1", "partition {n1} {n2}",
          "link n1 n2 loss=20%", "link n1 latency=9ms", "network duplicate=10%",
          "rule drop any from n1 as r", "clock n1 skew=+5ms", "clock n1 drift=1.5",
          "disk n1 slow=9", "disk n1 forgets=2", "cpu n1 slow=2ms"}) {
        EXPECT_THAT(faultsOfRaft("at 1s " + fault + " for 1s"), ElementsAre(fault + " 1000-2000"));
        EXPECT_THAT(faultsOfRaft("at 1s " + fault), ElementsAre(fault + " 1000-"));
    }
}

TEST(FaultList, NamesReplaceRolesAndQueries)
{
    for (const std::string line :
         {"crash {}", "pause {}", "isolate {}", "cut {} -> c1", "cut c1 {}", "close {}",
          "link {} loss=5%", "partition {{{}}} {{c1}}", "rule hold any to {}", "disk {} replace",
          "clock {} drift=2", "cpu {} slow=3ms"}) {
        const auto with = [&](const char* who) {
            return faultsOfRaft("run 1s\nlet first = leader\n"
                                + fmt::format(fmt::runtime(line), who));
        };
        EXPECT_EQ(with("leader"), with("first")) << line;
        EXPECT_EQ(with("(role == leader)"), with("first")) << line;
    }
}

TEST(FaultList, ACutWithoutEffectIsAFaultOfItsOwn)
{
    EXPECT_THAT(faultsOfRaft("at 1s isolate n1 for 2s\nat 2s cut n2 n1 for 3s"),
                ElementsAre("isolate n1 1000-3000", "cut n2 n1 2000-5000"));
    const auto twice = faultsOfRaft("at 1s isolate leader for 3s\nat 1010ms isolate leader for 1s");
    ASSERT_EQ(twice.size(), 2U);
    EXPECT_THAT(twice[0], testing::MatchesRegex("isolate n. 1000-4000"));
    EXPECT_EQ(twice[1], twice[0].substr(0, 10) + " 1010-2010");
}

TEST(FaultList, AKilledProcessIsOneFault)
{
    for (const std::string lines : {"crash n3\nclose n3", "close n3\ncrash n3"}) {
        const ListedRun run("cluster raft nodes=3\nat 1s " + lines + "\nat 2s restart n3\n");
        ASSERT_THAT(run.summaries(), ElementsAre("crash n3 1000-2000"));
        ASSERT_THAT(run.joinedLines(0), ElementsAre("close n3"));
        const auto& fault = run.list->all()[0];
        EXPECT_EQ(run.list->find(fault.first().joinedActs[0]), &fault);
        EXPECT_THAT(run.list->endedBy(fault.first().repair), ElementsAre(&fault.first()));
    }
    EXPECT_THAT(faultsOfRaft("at 1s crash n3\nclose n1\nat 2s close n3"),
                ElementsAre("crash n3 1000-", "close n1 1000-1000", "close n3 2000-2000"));
}

TEST(FaultList, AFullDiskIncludesTheCrashThatItCauses)
{
    const ListedRun run(
        "cluster raft nodes=3\nload rate=50/s mix=put:1\nat 1s disk n3 full for 1s\n"
        "at 3s restart n3\n");
    ASSERT_THAT(run.summaries(), ElementsAre("disk n3 full 1000-3000"));
    EXPECT_THAT(run.joinedLines(0), ElementsAre("disk n3 ok"));
}

TEST(FaultList, ARegionIsOneFault)
{
    const ListedRun run("cluster raft nodes=4\nregions eu {n1 n2} us {n3 n4} eu-us=5ms\n"
                        "at 1s crash eu\nat 2s restart n1\nat 3s restart n2\n"
                        "at 4s isolate us for 1s\nat 6s stop\n");
    ASSERT_THAT(run.summaries(), ElementsAre("crash eu 1000-3000", "isolate us 4000-5000"));
    EXPECT_THAT(run.list->all()[0].first().nodes, ElementsAre(NodeId(1), NodeId(2)));
    EXPECT_THAT(run.joinedLines(0), ElementsAre("restart n1"));
}

TEST(FaultList, AWrittenRepairEndsAllThatItCovers)
{
    EXPECT_THAT(faultsOfRaft("at 1s disk n1 slow=2\nat 2s disk n1 slow=3\nat 3s disk n1 ok"),
                ElementsAre("disk n1 slow=2 1000-3000", "disk n1 slow=3 2000-3000"));
    EXPECT_THAT(faultsOfRaft("at 1s link n1 n2 loss=5%\nnetwork loss=1%\nat 2s network reset"),
                ElementsAre("link n1 n2 loss=5% 1000-2000", "network loss=1% 1000-2000"));
    EXPECT_THAT(faultsOfRaft("at 1s isolate n1\ncut n1 n2\nat 2s heal n1 n2\nat 3s heal n1 n3"),
                ElementsAre("isolate n1 1000-3000", "cut n1 n2 1000-2000"));
    EXPECT_THAT(faultsOfRaft("at 1s rule drop any as a\nrule drop any as b\nat 2s unrule b"),
                ElementsAre("rule drop any as a 1000-", "rule drop any as b 1000-2000"));
    EXPECT_THAT(faultsOfRaft("at 1s pause n1\nat 2s crash n1"),
                ElementsAre("pause n1 1000-2000", "crash n1 2000-"));
}

TEST(FaultList, ADriftLeavesASkew)
{
    EXPECT_THAT(
        faultsOfRaft("at 1s clock n1 drift=1.5\nat 2s clock n1 drift=1\n"
                     "at 3s clock n1 skew=+0s"),
        ElementsAre("clock n1 drift=1.5 1000-2000", "clock n1 skew=+500ms 2000-3000 observed"));
}

TEST(FaultList, AHiddenFaultGetsItsConditionBack)
{
    using Is = FaultCondition::Kind;
    const std::vector<std::tuple<std::string, std::string, Is, NodeId, NodeId>> rows{
        {"network loss=30%", "network loss=5%", Is::LossyLink, {}, {}},
        {"link n1 latency=9ms", "link n2 n1 latency=7ms", Is::SlowLink, NodeId(1), NodeId(2)},
        {"disk n1 slow=9", "disk n1 forgets=1", Is::SlowDisk, NodeId(1), {}},
        {"cpu n1 slow=1ms", "cpu n1 slow=2ms", Is::SlowCpu, NodeId(1), {}},
        {"clock n1 skew=+5ms", "clock n1 skew=+9ms", Is::Clock, NodeId(1), {}}};
    for (const auto& [outer, inner, kind, node, peer] : rows) {
        const ListedRun run(fmt::format(
            "cluster raft nodes=3\nat 1s {} for 4s\nat 2s {} for 1s\nat 6s stop\n", outer, inner));
        ASSERT_THAT(run.summaries(), ElementsAre(outer + " 1000-5000", inner + " 2000-3000"));
        RequestAnalysis analysis(run.trace());
        analysis.readEvents(EventId(run.trace().size()));
        const auto& conditions = analysis.conditions();
        const auto id = run.list->all()[0].id();
        const auto later = conditions.during(Instant(4s), Instant(4s), kind, node, peer);
        ASSERT_EQ(later.size(), 1U) << outer;
        EXPECT_EQ(later[0].fault, id) << outer;
        EXPECT_EQ(later[0].from, Instant(3s)) << outer;
        EXPECT_EQ(conditions.endOf(id), Instant(5s)) << outer;
        EXPECT_THAT(conditions.activeConditions(), IsEmpty()) << outer;
    }
}

TEST(FaultList, RequestsOfAProtocolAreFaults)
{
    const ListedRun run("cluster load_balancer clients=3\nat 1s request slow 10 to b1\n"
                        "at 2s request fail 1 to b1\nat 3s request slow 1 to b1\n"
                        "at 4s request fail 0 to b1\nat 5s request slow 2 to b2\n"
                        "at 6s request slow 3 to b2\nat 7s crash b2\nat 8s stop\n");
    EXPECT_THAT(run.summaries(),
                ElementsAre("request slow 10 to b1 1000-3000", "request fail 1 to b1 2000-4000",
                            "request slow 2 to b2 5000-6000", "request slow 3 to b2 6000-7000",
                            "crash b2 7000-"));
    EXPECT_THAT(run.list->all()[0].first().nodes, testing::SizeIs(1));
}

TEST(FaultList, TheRepetitionsOfALineAreOneFault)
{
    const ListedRun run("cluster raft nodes=5\nat 1s crash leader for 1s every 2s times 2\n"
                        "at 6s stop\n");
    ASSERT_EQ(run.list->all().size(), 1U);
    const auto& fault = run.list->all()[0];
    EXPECT_EQ(fault.period, 2s);
    ASSERT_EQ(fault.occurrences.size(), 2U);
    EXPECT_NE(fault.occurrences[0].nodes, fault.occurrences[1].nodes);

    EXPECT_THAT(
        faultsOfRaft("at 300ms cut n1 n2 for 100ms\n"
                     "at 1s cut n1 n2 for 100ms every 1s times 2\nat 3500ms cut n1 n2"),
        ElementsAre("cut n1 n2 300-400", "cut n1 n2 1000-1100 2000-2100", "cut n1 n2 3500-"));
}

TEST(FaultList, ThreeEqualFaultsAtEqualIntervalsAreOne)
{
    const auto at = [](std::initializer_list<int> starts, const std::string& last = "") {
        std::string lines;
        for (const auto start : starts) {
            lines += fmt::format("at {}ms pause n1 for 100ms\n", start);
        }
        return faultsOfRaft(lines + last);
    };
    EXPECT_THAT(at({1000, 2000}), testing::SizeIs(2));
    EXPECT_THAT(at({1000, 2000, 3001}), testing::SizeIs(3));
    EXPECT_THAT(at({1000, 2000}, "at 3s pause n1 for 200ms"), testing::SizeIs(3));
    EXPECT_THAT(at({1000, 2000}, "at 3s pause n2 for 100ms"), testing::SizeIs(3));
    EXPECT_THAT(at({1000, 2000}, "at 3s pause n1"), testing::SizeIs(3));
    EXPECT_THAT(at({500, 1000, 2000, 3000}),
                ElementsAre("pause n1 500-600", "pause n1 1000-1100 2000-2100 3000-3100"));
    EXPECT_THAT(at({1000, 1300, 2000, 2300, 3000, 3300}),
                ElementsAre("pause n1 1000-1100 2000-2100 3000-3100",
                            "pause n1 1300-1400 2300-2400 3300-3400"));
}

TEST(FaultList, AnUnfinishedFaultRepeatsOthersUntilItHasLastedLonger)
{
    const ListedRun run("cluster raft nodes=3\nat 1s cut n1 n2 for 500ms\n"
                        "at 2s cut n1 n2 for 500ms\nat 3s cut n1 n2\nat 5s stop\n");
    RequestModel model(run.trace(), trace::eventAt(run.trace(), Instant(3400ms)));
    EXPECT_THAT(summariesOf(*model.faults()), ElementsAre("cut n1 n2 1000-1500 2000-2500 3000-"));
    model.readEvents(trace::eventAt(run.trace(), Instant(4s)));
    EXPECT_EQ(model.faults()->all().size(), 3U);
}

TEST(FaultList, IsNotCopiedUntilAFaultChanges)
{
    const ListedRun run(
        "cluster raft nodes=3\nload rate=50/s\nat 1s crash n1 for 2s\nat 5s stop\n");
    const auto eventAt = [&](Duration time) { return trace::eventAt(run.trace(), Instant(time)); };
    RequestModel model(run.trace(), eventAt(1500ms));
    const auto early = model.faults();
    EXPECT_THAT(summariesOf(*early), ElementsAre("crash n1 1000-"));
    EXPECT_THAT(RequestModel(run.trace(), eventAt(500ms)).faults()->all(), IsEmpty());
    model.readEvents(eventAt(2500ms));
    EXPECT_EQ(model.faults(), early);
    model.readEvents(eventAt(4s));
    EXPECT_EQ(model.faults(), run.list);
    EXPECT_THAT(run.list->activeAt(eventAt(2s)), testing::SizeIs(1));
    EXPECT_THAT(run.list->activeAt(eventAt(4s)), IsEmpty());
}

/// A trace of three members whose events a test writes.
struct WrittenFaults
{
    explicit WrittenFaults(std::string_view origin)
        : written(aboutOf(origin))
    {
    }

    static trace::RunInfo aboutOf(std::string_view origin)
    {
        trace::RunInfo about;
        about.origin = origin;
        for (std::uint32_t number = 1; number <= 3; ++number) {
            about.members.push_back({NodeId(number), fmt::format("n{}", number), ""});
        }
        return about;
    }

    EventId add(Duration at, trace::Kind kind, std::uint32_t node = 0, std::uint32_t peer = 0,
                std::string_view text = {}, EventId cause = {})
    {
        trace::Event event{cause, Instant(at), NodeId(node), NodeId(peer), kind};
        if (!text.empty()) {
            event.payload = node::makePayload(node::Text{std::string(text)});
        }
        const EventId id(written.size() + 1);
        written.record(id, std::move(event));
        return id;
    }

    [[nodiscard]] std::vector<std::string> summaries() const
    {
        return summariesOf(*RequestModel(written).faults());
    }

    trace::Trace written;
};

TEST(FaultList, AnImportHasTheFaultsOfItsNemesisAndOfItsLogs)
{
    using trace::Kind;
    WrittenFaults run(trace::importedOrigin);
    run.add(1s, Kind::Act, 0, 0, "nemesis start-partition");
    run.add(1s, Kind::Cut, 1, 2);
    run.add(1s, Kind::Cut, 2, 3);
    EXPECT_THAT(run.summaries(), ElementsAre("isolate n2 1000-"));
    const auto heal = run.add(2s, Kind::Act, 0, 0, "nemesis stop-partition");
    run.add(2s, Kind::Heal, 1, 2);
    run.add(2s, Kind::Heal, 2, 3);
    run.add(3s, Kind::Crash, 3);
    run.add(4s, Kind::Restart, 3);
    EXPECT_THAT(run.summaries(),
                ElementsAre("isolate n2 1000-2000", "crash n3 3000-4000 observed"));
    EXPECT_EQ(RequestModel(run.written).faults()->all()[0].first().repair, heal);
}

TEST(FaultList, AWatchHasSilentMembersAndLostConnections)
{
    using trace::Kind;
    WrittenFaults run(trace::watchedOrigin);
    trace::SymptomNote lost{{.name = trace::disconnectedSymptom}};
    lost.symptom.node = "n1";
    lost.symptom.peer = "n3";
    lost.symptom.text = "n1 has no connection to n3";
    run.add(1s, Kind::Gap, 2, 0, trace::pollGapText("refused"));
    run.add(1s, Kind::Gap, 3, 0, trace::pollGapText(trace::noAddressReason));
    run.add(2s, Kind::Gap, 2, 0, trace::pollGapText("refused"));
    run.add(2s, Kind::Note, 0, 0, lost.text());
    run.add(3s, Kind::Timer, 2);
    lost.status = trace::SymptomNote::Status::Resolved;
    run.add(4s, Kind::Note, 0, 0, lost.text());
    EXPECT_THAT(run.summaries(),
                ElementsAre("crash n2 1000-3000 observed", "cut n1 -> n3 2000-4000 observed"));
}

TEST(FaultList, TheClosedConnectionOfARealNodeIsPartOfItsCrash)
{
    using trace::Kind;
    WrittenFaults run(trace::realNodesOrigin);
    const auto act = run.add(1s, Kind::Act, 0, 0, "crash n1");
    run.add(1010ms, Kind::Note, 1, 0, trace::contactNoteText(false, "closed"));
    run.add(1020ms, Kind::Crash, 1, 0, {}, act);
    const auto unknown = run.add(2s, Kind::Act, 0, 0, "freeze n2");
    run.add(2s, Kind::Pause, 2, 0, {}, unknown);
    EXPECT_THAT(run.summaries(), ElementsAre("crash n1 1000-", "pause n2 2000-"));
}

} // namespace
} // namespace lightcone::analysis::requests
