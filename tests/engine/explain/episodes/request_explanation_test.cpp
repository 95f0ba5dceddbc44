#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/episodes/request/request_explanation.h"
#include "engine/render/drawing/meaning.h"
#include "engine/scenario/parser/new_run.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/engine/render/free_run.h"
#include "tests/resources/words.h"
#include "tests/support/sample.h"

#include <fmt/ranges.h>

namespace lightcone::explain::episodes {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

/// Traffic, a crash from 3 s to 5 s, and another fault from 4 s to 6 s.
struct TwoFaults
{
    std::string name;
    std::string cluster;
    std::string crashed;
    std::string paused;

    [[nodiscard]] std::string scenario() const
    {
        return fmt::format(
            "cluster {0} seed=3 clients=8\nrun 1s\nload loop=open rate=10/s keys=20\n"
            "run 2s\ncrash {1}\nrun 1s\npause {2}\nrun 1s\nrestart {1}\nrun 1s\n"
            "resume {2}\nrun 2s\n",
            cluster, crashed, paused);
    }
};

void PrintTo(const TwoFaults& each, std::ostream* out) // NOLINT(*-identifier-naming)
{
    *out << each.name;
}

struct ReportedRun : render::FreeRun
{
    explicit ReportedRun(const std::string& text)
        : FreeRun(text)
    {
        finder.grow(state.event);
    }

    [[nodiscard]] RequestExplanation tell(const RequestSelector& pick) const
    {
        const auto story = finder.explainRequest(pick, {});
        return story ? *story : throw std::runtime_error("no request fits");
    }

    [[nodiscard]] RequestExplanation slowest() const { return tell({.to = Instant::max()}); }

    [[nodiscard]] std::string text(const RequestExplanation& story) const
    {
        return fmt::to_string(
            fmt::join(formatRequest(story, *trace, options.vocabulary).lines(), "\n"));
    }

    render::Drawing boardOf(const RequestExplanation& story, std::size_t which = 0)
    {
        state = recording.states->at(story.stops.back());
        options.now = state.now;
        options.request = std::make_shared<render::FocusedRequest>(story.shown);
        return board(which);
    }

    EpisodeFinder finder{trace, recording.states};
};

class RequestExplanations : public testing::TestWithParam<TwoFaults>
{
protected:
    ReportedRun run{GetParam().scenario()};
};

TEST_P(RequestExplanations, AddUpAndNameTheFaultsThatTheAnalysisBlames)
{
    analysis::requests::RequestAnalysis facts(*run.trace);
    facts.readEvents(run.state.event);
    std::size_t blamed = 0;
    for (const auto& request : facts.requests().all()) {
        if (request.isOpen()) {
            continue;
        }
        const auto story = run.tell({request.begin});
        SCOPED_TRACE(run.text(story));
        EXPECT_LE(story.segmentGroups.size(), maxSegmentGroups);
        auto reached = request.submittedAt;
        for (const auto& group : story.segmentGroups) {
            EXPECT_EQ(group.from, std::exchange(reached, group.to));
        }
        EXPECT_EQ(reached, request.ended);
        for (const auto fault : facts.impactOf(request, {}).faults()) {
            EXPECT_THAT(story.faults, Contains(testing::Key(fault)));
            ++blamed;
        }
        EXPECT_TRUE(request.ended >= Instant(3s) || story.faults.empty());
        for (const auto id : story.shown.events) {
            const auto named = (*run.trace)[id].request;
            EXPECT_TRUE(!named || named == request.id) << id.value;
        }
    }
    EXPECT_GT(blamed, 0U);
}

TEST_P(RequestExplanations, EachFaultWithACostLeadsToARequestThatNamesIt)
{
    std::size_t offered = 0;
    for (const auto& episode : run.finder.episodeLog({}).episodes) {
        if (const auto pick = exampleRequestOf(episode, run.trace->about());
            pick && episode.kind == EpisodeKind::Fault) {
            EXPECT_THAT(run.text(run.tell(*pick)),
                        HasSubstr("→ " + formatEpisode(episode, run.trace->about(), {}).title));
            ++offered;
        }
    }
    EXPECT_GT(offered, 0U);
}

TEST_P(RequestExplanations, HaveReadablePicturesInBothLanguages)
{
    const render::SvgMeasure measure;
    const auto chinese =
        std::make_shared<const language::Phrases>(session::chinese(run.trace->about().card.id));
    for (auto at = Instant(2s); at < Instant(7s); at += 1s) {
        const auto story = run.tell({.from = at, .to = at + 1s});
        for (const bool inChinese : {false, true}) {
            run.options.vocabulary = render::Vocabulary::forLanguage(inChinese ? chinese : nullptr);
            SCOPED_TRACE(analysis::requests::nameOf(story.request.id, run.trace->about()));
            auto diagram =
                sequenceDiagramOf(*run.trace, story.diagramEvents, run.options.vocabulary);
            addPicture(diagram, *run.trace, EventId(run.trace->size()), nullptr,
                       run.options.vocabulary);
            const auto drawing = drawSequenceDiagram(diagram, {880, 330}, measure);
            EXPECT_THAT(diagnosticsOf(drawing, measure), IsEmpty());
            for (const auto& wrapped : drawSequenceRows(diagram, 880, measure)) {
                EXPECT_LE(wrapped.width, 880);
            }
            EXPECT_LE(drawing.height, 330);
            auto texts = allTexts(drawing);
            for (const auto& row : diagram.rows) {
                if (row.kind == render::SequenceDiagram::Row::Kind::Wait) {
                    EXPECT_THAT(texts, Contains(row.text));
                } else if (row.kind == render::SequenceDiagram::Row::Kind::Message) {
                    EXPECT_TRUE(std::ranges::any_of(drawing.items, [&](const auto& item) {
                        return item.hitTarget.event == row.event
                            && std::holds_alternative<render::LineItem>(item.shape);
                    })) << row.text;
                }
            }
            for (std::size_t i = 0; i < render::boardsOf(run.trace->about()).size(); ++i) {
                const auto board = run.boardOf(story, i);
                EXPECT_THAT(diagnosticsOf(board, measure), IsEmpty());
                std::ranges::move(allTexts(board), std::back_inserter(texts));
            }
            texts.push_back(run.text(story));
            for (const auto& text : texts) {
                EXPECT_FALSE(inChinese && session::hasEnglish(text)) << text;
            }
        }
    }
}

const std::vector<TwoFaults> twoFaults{
    {"saga", "saga", "hotels", "flights"},
    {"commit", "two_phase_commit", "p2", "tm1"},
    {"shards", "partitioning", "s1", "s2"},
    {"balancer", "load_balancer", "b1", "b2"},
    {"primary", "replication", "n1", "n2"},
    {"paxos", "paxos nodes=3", "n1", "n2"},
    {"raft", "raft nodes=5", "n1", "n2"},
    {"chain", "replication strategy=chain", "n1", "n2"},
    {"quorum", "replication strategy=quorum", "n1", "n2"},
};
INSTANTIATE_TEST_SUITE_P(AfterTwoFaults, RequestExplanations,
                         testing::ValuesIn(test::sampleOf(twoFaults)),
                         [](const auto& each) { return each.param.name; });

ReportedRun narrationRun(const std::string& name)
{
    return ReportedRun(std::ranges::find(twoFaults, name, &TwoFaults::name)->scenario());
}

TEST(RequestExplanation, SaysWhichFaultMadeASagaCompensateAndWhichDelayedIt)
{
    auto run = narrationRun("saga");
    const auto story = run.slowest();
    EXPECT_EQ(run.text(story), R"(Compensated after 2.86 s
The response was “compensated”. The client made 7 attempts. The baseline latency is 31.9 ms.
The cause: orchestrator waited for hotels to execute its step, but hotels had gone down.
→ You crashed hotels, at 3.0 s
  10.7 ms  The request went c1 → orchestrator → flights → orchestrator.
   336 ms  orchestrator waited for hotels to execute its step, but hotels had gone down. It made 3 attempts. Then it gave up.
           → You crashed hotels, at 3.0 s
   1.51 s  orchestrator waited for hotels to compensate its step, but hotels had gone down. It made 7 attempts.
  85.9 ms  hotels was back, but orchestrator waited to retry.
   914 ms  orchestrator waited for flights to compensate its step, but flights was paused. It made 5 attempts.
           → You paused flights, at 4.0 s
  8.01 ms  The request went flights → orchestrator → c1.
6 more requests ended like this.)");
    std::vector<std::string> lost;
    for (const auto& row : sequenceDiagramOf(*run.trace, story.diagramEvents, {}).rows) {
        if (row.outcome == render::SequenceDiagram::Row::DeliveryOutcome::Lost) {
            lost.push_back(textOf(row));
        }
    }
    EXPECT_THAT(lost, testing::ElementsAre("do room ×3", "undo room ×7"));
    EXPECT_EQ(run.tell({story.nextSimilar}).similarCount, story.similarCount);
}

TEST(RequestExplanation, DoesNotBlameOnlyThePauseOfACoordinatorThatWaitedInVain)
{
    const auto run = narrationRun("commit");
    EXPECT_THAT(formatRequest(run.slowest(), *run.trace, {}).failure.text,
                HasSubstr("p2 had gone down; in addition, tm1 was paused"));
}

TEST(RequestExplanation, TreatsALongTransitAsAbnormalAndNamesASilentReceiver)
{
    const trace::Trace empty{trace::RunInfo{}};
    analysis::requests::FaultConditions conditions(empty);
    conditions.begin({.kind = analysis::requests::FaultCondition::Kind::Silent,
                      .node = NodeId(2),
                      .event = EventId(7),
                      .from = Instant(2s)});
    const analysis::requests::PathSegment segment{.kind =
                                                      analysis::requests::PathSegment::Kind::Travel,
                                                  .node = NodeId(1),
                                                  .peer = NodeId(2),
                                                  .to = Instant(3s)};
    const auto stage = groupSegments({&segment, 1}, conditions, 100ms).at(0);
    EXPECT_EQ(stage.kind, SegmentGroup::Kind::Waiting);
    EXPECT_EQ(stage.faults, analysis::requests::FaultIds{EventId(7)});
}

TEST(RequestExplanation, IsGivenWhileTheRequestWaitsAndWhenItTimesOut)
{
    const std::string hangs = "cluster two_phase_commit clientPatience=2s\nrun 1s\npause tm1\n"
                              "request write x 1\nrun 1s\n";
    for (const auto& [more, outcome] :
         {std::pair("", "Still pending"), {"run 3s", "Outcome unknown"}}) {
        const ReportedRun run(hangs + more);
        EXPECT_THAT(run.text(run.slowest()),
                    testing::AllOf(testing::StartsWith(outcome), HasSubstr("tm1 was paused"),
                                   HasSubstr("You paused tm1, at 1.0 s")));
    }
}

/// The traffic of New run, one fault from 1.6 s to 4.8 s, and another from 2.7 s to 5.8 s.
struct NewRunStories : ReportedRun
{
    using Acts = std::array<std::string_view, 4>;

    NewRunStories(const std::string& protocol, const Acts& acts)
        : ReportedRun(scenarioOf("cluster " + protocol + " seed=1", acts))
    {
        requests.readEvents(state.event);
    }

    static std::string scenarioOf(const std::string& cluster, const Acts& acts)
    {
        const auto proposal =
            newRunDefaultsFor(scenario::parser::parseScenario(cluster).value().cluster);
        return fmt::format("{} {} {} clients={}\n{}\nrun 1600ms\n{}\nrun 1100ms\n{}\n"
                           "run 2100ms\n{}\nrun 1s\n{}\nrun 2s\n",
                           cluster, toText(proposal.parameters),
                           toText(proposal.simulationSettings), proposal.clientsFor(proposal.rate),
                           proposal.loadLine(proposal.rate), acts[0], acts[1], acts[2], acts[3]);
    }

    [[nodiscard]] std::string textOf(const std::string& name) const
    {
        return text(tell({.name = name}));
    }

    analysis::requests::RequestTracker requests{*trace};
};

TEST(NewRunExplanation, NamesEachBackendThatTheBalancerExcludes)
{
    const NewRunStories run("load_balancer",
                            {"cut lb1 b4\nrule drop Response from b2\nrule drop Response from b3",
                             "crash b1", "heal\nunrule", "restart b1"});
    std::size_t checked = 0;
    std::size_t swamped = 0;
    for (const auto& request : run.requests.all()) {
        if (request.outcome != analysis::requests::Outcome::Refused || request.number % 8 != 0) {
            continue;
        }
        const auto story = run.tell({request.begin});
        const auto text = run.text(story);
        if (text.find("has no backend") == std::string::npos) {
            continue;
        }
        const auto& refusal = story.failure->waits.at(0);
        const auto state = run.recording.states->at(refusal.step);
        const render::ValueFormatter scope(run.trace->about(), *state.node(refusal.node));
        const std::map<std::string, std::string> words{{"down", "had been marked down"},
                                                       {"ejected", "had been ejected"},
                                                       {"slowStart", "had just recovered"}};
        for (const auto& member : std::span(run.trace->about().members).last(4)) {
            const auto& backend = member.name;
            const auto status =
                scope.textAt(fmt::format("backends.n{}.standing", member.id.value)).value();
            if (status != "up") {
                EXPECT_THAT(text, ContainsRegex(backend + "(, b.| and b.)* " + words.at(status)));
            }
        }
        EXPECT_THAT(text, ContainsRegex("→ a1 reports a failure to c[0-9]+.*attempt"));
        swamped += text.contains("ejected for timeouts") ? 1 : 0;
        ++checked;
    }
    EXPECT_GT(checked, 10U);
    EXPECT_GT(swamped, 0U);
}

TEST(NewRunExplanation, ReportsQueuesThatOutlastTheirFaultsBesideTheBaselineLatency)
{
    const NewRunStories run(
        "load_balancer",
        {"request fail 1 to b1", "pause lb1", "request fail 0 to b1", "resume lb1"});
    EXPECT_THAT(run.textOf("c72#8"),
                HasSubstr("lb1 was back, but requests waited in the queue of b4; many requests had "
                          "arrived at once"));
    const auto late = run.tell({.name = "c53#8"});
    EXPECT_THAT(run.text(late),
                testing::AllOf(HasSubstr("waited in the queue of"),
                               HasSubstr("You paused lb1, at 2.7 s"),
                               Not(HasSubstr("health checks"))));
    EXPECT_LT(late.baselineLatency, 35ms);
}

TEST(NewRunExplanation, SaysThatATimedOutWriteWasExecutedIfAndOnlyIfADiskHasIt)
{
    // The requests named below are those of the run in which all clients begin at r1.
    const NewRunStories run("partitioning cpuTime=0s nodeBandwidth=unlimited",
                            {"crash s2", "pause r1", "restart s2", "resume r1"});
    std::set<RequestId> written;
    trace::forEach(
        *run.trace, EventId(1), run.state.event, [&](EventId, const trace::Event& event) {
            if (event.kind == trace::Kind::Write && event.payload->name() == "Execute") {
                written.insert(
                    describe::fromValue<RequestId>(*event.payload->describe().find("request"))
                        .value());
            }
        });
    std::set<bool> seen;
    for (const auto& request : run.requests.all()) {
        if (request.outcome == analysis::requests::Outcome::Unknown) {
            const auto text = run.text(run.tell({request.begin}));
            EXPECT_EQ(text.find("s2 executed the request") != std::string::npos,
                      written.contains(request.id))
                << text;
            seen.insert(written.contains(request.id));
        }
    }
    EXPECT_EQ(seen.size(), 2U);
    EXPECT_THAT(run.textOf("c4#17"),
                HasSubstr("s2 dropped the request in favour of a newer write"));
    EXPECT_THAT(run.textOf("c4#10"), HasSubstr("After the client had timed out, r1 responded"));
}

TEST(RequestExplanation, DoesNotCallAWriteExecutedThatACrashHasLost)
{
    for (const bool crashes : {false, true}) {
        const ReportedRun run(
            fmt::format("cluster partitioning tokens=6 clientPatience=500ms\nrun 1s\n"
                        "disk s2 slow=1s\nrequest put k22 7\nrun 50ms\n{}\nrun "
                        "5s\n{}\ndisk s2 ok\nrun 1s\nrequest get k22\nrun 1s\n",
                        crashes ? "crash s2" : "", crashes ? "restart s2" : ""));
        EXPECT_THAT(run.text(run.tell({.name = "c1#2"})),
                    HasSubstr(crashes ? "notFound" : "value 7"));
        EXPECT_THAT(run.text(run.tell({.name = "c1#1"})),
                    HasSubstr(crashes ? "nothing shows that the request took effect"
                                      : "s2 executed the request"));
    }
}

TEST(NewRunExplanation, NamesTheCrashOfACoordinatorThatWasWaiting)
{
    const NewRunStories run("two_phase_commit",
                            {"pause p1", "crash tm1", "resume p1", "restart tm1"});
    EXPECT_THAT(run.textOf("c4#3"),
                testing::AllOf(HasSubstr("but tm1 had gone down; in addition, p1 was paused."),
                               HasSubstr("1.6 s  c4 waited for tm1, but tm1 had gone down")));
    EXPECT_THAT(run.textOf("c15#3"), HasSubstr("The request never reached a node"));
}

TEST(NewRunExplanation, NamesBothFaultsThatTookTheMajorityAndReportsTheSearchOnce)
{
    const NewRunStories run("raft",
                            {"crash n3", "partition {n1 n2} {n3 n4 n5}", "restart n3", "heal"});
    std::size_t unanswered = 0;
    for (const auto& request : run.requests.all()) {
        const auto story = run.tell({request.begin});
        EXPECT_THAT(run.text(story), Not(HasSubstr("?")));
        if (request.outcome == analysis::requests::Outcome::Unknown) {
            EXPECT_EQ(story.failure->faults.size(), 2U) << run.text(story);
            EXPECT_FALSE(isClient(story.failure->waits.at(0).node)) << run.text(story);
            ++unanswered;
        }
    }
    EXPECT_GT(unanswered, 5U);
    EXPECT_LE(run.tell({.name = "c4#3"}).segmentGroups.size(), 3U);
    EXPECT_THAT(run.textOf("c2#3"), HasSubstr("n5 executed the request"));
}

TEST(NewRunExplanation, NamesTheCrashOfTheNewPrimaryThoughTheOldOneRefusesToo)
{
    const NewRunStories run("replication minCopies=1",
                            {"partition {n1 n2} {n3 monitor}", "crash n3", "heal", "restart n3"});
    for (const auto* name : {"c6#2", "c8#1"}) {
        EXPECT_THAT(run.textOf(name),
                    ContainsRegex("(The cause:|Meanwhile,) [^.]*n3 had gone down"));
    }
    EXPECT_LE(run.tell({.name = "c3#1"}).segmentGroups.size(), 3U)
        << "three equal refusals are one";
}

TEST(NewRunExplanation, NamesEjectedBackendsBesideADrainedOne)
{
    const NewRunStories run("load_balancer",
                            {"rule drop Response from b3\nrule drop Response from b4",
                             "request drain b2 from c240 to lb1", "unrule", ""});
    EXPECT_THAT(run.textOf("c10#38"),
                HasSubstr("b2 had been drained, and b3 and b4 had been ejected"));
}

TEST(NewRunExplanation, NamesTheDeadPrimaryToWhichBackupsRedirect)
{
    const NewRunStories run("replication",
                            {"pause monitor", "crash n1", "resume monitor", "restart n1"});
    EXPECT_THAT(
        run.textOf("c35#1"),
        HasSubstr(
            "Meanwhile, c35 waited for n1, but n1 had gone down; in addition, monitor was paused"));
}

TEST(NewRunExplanation, NamesAShortCrashThatEndedAWait)
{
    const NewRunStories run("two_phase_commit",
                            {"pause p1", "crash tm1\nrun 700ms\nrestart tm1", "resume p1", ""});
    EXPECT_THAT(run.textOf("c4#3"),
                testing::AllOf(HasSubstr("700 ms  c4 waited for tm1, but tm1 had gone down"),
                               HasSubstr("900 ms  tm1 was back, but c4 was still waiting")));
}

TEST(NewRunExplanation, NamesTheBackendsMarkedDownWhenTheRequestWasQueued)
{
    const NewRunStories run("load_balancer", {"cut lb1 b4", "crash b1", "heal", "restart b1"});
    const auto story = run.tell({.name = "c37#2"});
    for (const auto& group : story.segmentGroups) {
        if (group.kind == SegmentGroup::Kind::Hindered) {
            EXPECT_THAT(causeText(*group.main.cause, run.trace->about(), {}),
                        HasSubstr("b1 and b4 had been marked down"));
        }
    }
    EXPECT_THAT(run.textOf("c50#1"), Not(HasSubstr("b3 → lb1"))) << "b3 did not answer in time";
}

/// If stories give only one of two faults as the cause of an answer, that fault alone must bring it
/// about. A request that was given up is told without a cause.
TEST_P(RequestExplanations, NameAFaultAloneOnlyIfItFailsRequestsAlone)
{
    constexpr std::array kinds{std::pair("crash", "restart"), std::pair("pause", "resume"),
                               std::pair("isolate", "heal")};
    const auto& members = run.trace->about().members;
    for (std::size_t pair = 0; pair < 3; ++pair) {
        std::array<std::string, 4> acts;
        for (std::size_t i = 0; i < 2; ++i) {
            const auto& kind = kinds.at((pair + i) % kinds.size());
            const auto& name = members[(pair + 1 - i) % members.size()].name;
            acts.at(i) = fmt::format("{} {}", kind.first, name);
            acts.at(i + 2) = fmt::format("{} {}", kind.second, name);
        }
        const NewRunStories both(GetParam().cluster, {acts[0], acts[1], acts[2], acts[3]});
        std::map<std::pair<std::size_t, analysis::requests::Outcome>, std::int64_t> named;
        for (const auto& request : both.requests.all()) {
            if (request.isOpen() || request.outcome == analysis::requests::Outcome::Succeeded) {
                continue;
            }
            const auto story = both.tell({request.begin});
            const auto& cause = story.failure;
            if (cause && both.text(story).find("The cause: ") != std::string::npos
                && cause->faults.size() == 1) {
                ++named[{(*both.trace)[cause->faults.front()].at < Instant(2s) ? 0 : 1,
                         request.outcome}];
            }
        }
        for (const auto& [claim, count] : named) {
            NewRunStories::Acts one;
            one.at(claim.first) = acts.at(claim.first);
            one.at(claim.first + 2) = acts.at(claim.first + 2);
            const NewRunStories alone(GetParam().cluster, one);
            // A few can fail only because the other fault has used up the retry budget.
            EXPECT_LE(count - 4,
                      2
                          * std::ranges::count(alone.requests.all(), claim.second,
                                               &analysis::requests::Request::outcome))
                << acts[0] << ", " << acts[1] << ": " << acts.at(claim.first) << ", "
                << toText(claim.second);
        }
    }
}

TEST(NewRunExplanation, GroupsOnlyRefusalsWithTheSameResponse)
{
    const NewRunStories run("load_balancer", {"pause b3", "crash b1", "", ""});
    std::map<std::string, std::vector<EventId>> byAnswer;
    for (const auto& request : run.requests.all()) {
        if (request.outcome == analysis::requests::Outcome::Refused) {
            byAnswer[(*run.trace)[request.end].payload->describe().find("reason")->asText()]
                .push_back(request.begin);
        }
    }
    EXPECT_GT(byAnswer.size(), 1U);
    for (const auto& [answer, all] : byAnswer) {
        EXPECT_LT(run.tell({all.back()}).similarCount, all.size()) << answer;
    }
}

/// Returns the sentence that says why the named request has failed.
std::string failureCauseOf(const ReportedRun& run, const std::string& name)
{
    return formatRequest(run.tell({.name = name}), *run.trace, run.options.vocabulary).failure.text;
}

std::string balancerUnderLoad(std::string_view settings, std::string_view lines)
{
    return fmt::format("cluster load_balancer {} seed=1 service=logNormal spread=0.5 "
                       "clientTimeout=1s clientPatience=1s clients=242\n"
                       "load loop=open rate=240/s keys=64\n{}\nat 4500ms stop\n",
                       settings, lines);
}

// b2 is in slow start when c2#47 begins, and is ejected again before the request's last attempt.
TEST(NewRunExplanation, OmitsWhatANodeAssumedDuringAnEarlierAttempt)
{
    const ReportedRun run(
        balancerUnderLoad("retryBudget=1", "at 1s crash b1\ncrash b4\nrule drop Response from b2"));
    EXPECT_THAT(failureCauseOf(run, "c6#42"), HasSubstr("b2 had just recovered"));
    EXPECT_THAT(failureCauseOf(run, "c2#47"),
                testing::AllOf(HasSubstr("b2 had been ejected"), Not(HasSubstr("just recovered"))));
}

TEST(NewRunExplanation, OmitsASlowStartThatEndedWhileAQueueFilled)
{
    const ReportedRun run(
        balancerUnderLoad("queueLimit=8", "at 1s crash b1\ncrash b2\ncrash b3\nat 2s restart b3"));
    EXPECT_THAT(
        failureCauseOf(run, "c21#9"),
        testing::AllOf(HasSubstr("b4 had a full queue"), HasSubstr("b3 had just recovered")));
    EXPECT_THAT(failureCauseOf(run, "c19#14"),
                testing::AllOf(HasSubstr("b4 had a full queue"), Not(HasSubstr("just recovered"))));
}

TEST(NewRunExplanation, StaysWithTheOrchestratorWhileItsClientTriesAPausedService)
{
    const NewRunStories run("saga", {"pause flights", "", "resume flights", ""});
    EXPECT_THAT(run.textOf("c1#16"),
                HasSubstr("2.86 s  orchestrator waited for flights to compensate"));
}

TEST(ARequestsBoard, ShowsItsSagaOrTransactionAmongMany)
{
    for (const auto& [name, word] : {std::pair("saga", "saga"), {"commit", "transaction"}}) {
        auto run = narrationRun(name);
        const auto story = run.slowest();
        ASSERT_THAT(story.shown.work, Not(IsEmpty()));
        const auto texts = allTexts(run.boardOf(story));
        EXPECT_THAT(texts,
                    Contains(ContainsRegex(fmt::format("{} {}", word, story.shown.work.back()))));
        EXPECT_THAT(texts, Not(Contains(HasSubstr("more in progress"))));
    }
}

TEST(ARequestsBoard, ShowsItsKeyOrBackends)
{
    auto shards = narrationRun("shards");
    EXPECT_THAT(allTexts(shards.boardOf(shards.tell({.name = "c1#17"}))),
                testing::IsSupersetOf({"k19", "queried", "this request is for k19"}));
    auto copies = narrationRun("primary");
    EXPECT_THAT(
        allTexts(copies.boardOf(copies.tell({.name = "c6#1"}))),
        testing::AllOf(Contains("k3"), Contains(testing::MatchesRegex("k[0-9]+")).Times(1)));
    auto balancer = narrationRun("balancer");
    EXPECT_THAT(fmt::to_string(fmt::join(allTexts(balancer.boardOf(balancer.slowest())), " ")),
                ContainsRegex("this request went to b2 b4 [^b]"));
}

TEST(ARequestsBoard, ShowsItsEntryAndSlotAfterLaterOnes)
{
    ReportedRun run(
        "cluster paxos nodes=3\nrun 1s\nrequest put x 7\nrun 1s\nload rate=50/s\nrun 1s\n");
    for (std::size_t i = 0; i < render::boardsOf(run.trace->about()).size(); ++i) {
        run.options.request.reset();
        EXPECT_THAT(allTexts(run.board(i)), Not(Contains("x=7")));
        run.options.request =
            std::make_shared<render::FocusedRequest>(run.tell({.name = "c1#1"}).shown);
        EXPECT_THAT(allTexts(run.board(i)), Contains(testing::AnyOf("x=7", "x")));
    }
}

TEST(ARequestsBoard, ATermOfAnOldElectionDoesNotBringItsFaultsBack)
{
    const ReportedRun run(
        R"(cluster raft seed=55 clientTimeout=300ms clientPatience=2s clients=62 )"
        R"(electionTimeoutLow=300ms electionTimeoutHigh=600ms
until perhaps any(up and role == leader) within 26.12618759s
load loop=open rate=30/s arrivals=even keys=8 mix="put:2 get:1"
at 26.12618759s let leader_1 = leader
crash leader_1
at 30.770414383s let follower_1 = follower except leader_1
let follower_2 = follower except leader_1 follower_1
partition {follower_1 follower_2}
at 33.195820472s heal
at 34.743874168s restart leader_1
at 34.743874168s let leader_2 = leader
crash leader_2
at 34.946933273s load loop=open rate=40/s duration=5s
run 4s
)");
    EXPECT_THAT(run.text(run.tell({.name = "c1#950"})),
                testing::AllOf(HasSubstr("waited to retry"), Not(HasSubstr("isolated"))));
}

} // namespace
} // namespace lightcone::explain::episodes
