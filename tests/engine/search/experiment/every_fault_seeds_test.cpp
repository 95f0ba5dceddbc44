/// Every kind of fault, alone and overlapping, through everything that repeats a run.
#include "engine/describe/text.h"
#include "engine/search/experiment/timed_run.h"
#include "engine/search/experiment/transfer.h"
#include "engine/search/find/scenario_acts.h"
#include "engine/trace/event_text.h"
#include "tests/engine/session/edited_session.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <regex>
#include <set>

namespace lightcone::search::experiment {
namespace {

using session::commandLineRun;
using session::instantAtMs;

/// The faults of a family compete for the same parts of a cluster.
enum class FaultFamily { Life, Cuts, Settings, Rules, Clock, Disk, Cpu, Momentary, Backend };

struct FaultSample
{
    std::string name;
    FaultFamily family;
    std::string line; ///< {0} is the target, and {1} a peer
    std::string repair{};
};

const std::vector<FaultSample>& faultSamples()
{
    using enum FaultFamily;
    static const std::vector<FaultSample> samples{
        {"crash", Life, "crash {0}", "restart {0}"},
        {"pause", Life, "pause {0}", "resume {0}"},
        {"crashedRegion", Life, "crash eu", "restart eu"},
        {"isolate", Cuts, "isolate {0}", "heal {0}"},
        {"isolatedRegion", Cuts, "isolate eu", "heal eu"},
        {"cut", Cuts, "cut {0} {1}", "heal {0} {1}"},
        {"oneWayCut", Cuts, "cut {0} -> {1}", "heal"},
        {"partition", Cuts, "partition {{{0}}}", "heal"},
        {"link", Settings, "link {0} {1} loss=5%", "link {0} {1} reset"},
        {"allLinks", Settings, "link {0} latency=3ms", "link {0} reset"},
        {"network", Settings, "network duplicate=5%", "network reset"},
        {"rule", Rules, "rule delay 2ms any to {0} as late", "unrule late"},
        {"otherRule", Rules, "rule duplicate any from {0} as twice", "unrule"},
        {"skew", Clock, "clock {0} skew=+20ms", "clock {0} skew=+0s drift=1"},
        {"drift", Clock, "clock {0} drift=1.1", "clock {0} skew=+0s drift=1"},
        {"slowDisk", Disk, "disk {0} slow=3", "disk {0} ok"},
        {"fullDisk", Disk, "disk {0} full", "disk {0} ok"},
        {"forgetfulDisk", Disk, "disk {0} forgets=1", "disk {0} ok"},
        {"cpu", Cpu, "cpu {0} slow=100us", "cpu {0} ok"},
        {"slowerCpu", Cpu, "cpu {0} slow=200us", "cpu {0} ok"},
        {"close", Momentary, "close {0} {1}"},
        {"replacedDisk", Momentary, "disk {0} replace"},
        {"slowBackend", Backend, "request slow 10 to {0}", "request slow 1 to {0}"},
    };
    return samples;
}

/// A fault with its targets and its times in milliseconds.
struct PlacedFault
{
    std::string line;
    std::string repair;
    int from = 0;
    int to = 0;
    std::uint32_t times = 1;

    static constexpr int period = 200;

    [[nodiscard]] faults::actions::Act act() const
    {
        return faults::actions::parseAct(line).value();
    }
    [[nodiscard]] faults::actions::Repetition repetition() const
    {
        return {std::chrono::milliseconds(period), times};
    }
    [[nodiscard]] bool isActiveAt(int at) const { return !repair.empty() && from < at && at < to; }
};

constexpr int decoyAt = 2000;
constexpr int firstProbe = 2150;
constexpr int probeGap = 100;
constexpr int runLength = 3300;

/// What is wrong with a cluster at each probe, such as "n3 crashed". Faults start and end halfway
/// between the probes.
using Symptoms = std::vector<std::multiset<std::string>>;

void addSymptomsOfState(const session::Recording& run, EventId last,
                        std::multiset<std::string>& symptoms)
{
    const auto& about = run.trace->about();
    const auto state = run.states->at(last);
    for (const auto& node : state.nodes) {
        const auto addIf = [&](bool isWrong, const std::string& what) {
            if (isWrong && !isClient(node.id)) {
                symptoms.insert(about.nameOf(node.id) + " " + what);
            }
        };
        const auto* slow = node.state.exists() ? node.state.find("slow") : nullptr;
        addIf(node.life == trace::Life::Paused, "paused");
        addIf(!node.disk.empty(), "disk " + node.disk);
        addIf(node.clockOffset != Duration::zero() || node.clockRate != 1,
              fmt::format("clock at rate {}", node.clockRate));
        addIf(slow != nullptr && describe::toText(*slow) == "10", "slow");
    }
    for (const auto& link : state.links) {
        const auto name = about.nameOf(link.from) + ">" + about.nameOf(link.to);
        if (!isClient(link.from) && !isClient(link.to) && link.cut) {
            symptoms.insert(name + " cut");
        }
        if (!isClient(link.from) && !isClient(link.to) && !link.model.empty()) {
            symptoms.insert(name + " " + link.model);
        }
    }
    symptoms.insert(state.rules.begin(), state.rules.end());
}

/// Reads the simulator's states and raw events, and not the list of faults.
Symptoms symptomsOf(const session::Recording& run)
{
    const auto& events = *run.trace;
    std::multiset<std::string> past; // momentary faults
    std::map<std::pair<NodeId, trace::Kind>, std::string> lasting;
    Symptoms all;
    EventId next(1);
    for (int at = firstProbe; at < runLength; at += probeGap) {
        const auto last = trace::eventAt(events, instantAtMs(at));
        for (; next <= last; ++next.value) {
            const auto& event = events[next];
            if (event.kind == trace::Kind::Act) {
                const std::string line(trace::textOf(event));
                if (line.starts_with("close") || line.ends_with("replace")) {
                    past.insert(line);
                }
            } else if (event.kind == trace::Kind::Restart) {
                lasting.erase({event.node, trace::Kind::Crash});
            } else if (event.kind == trace::Kind::Crash
                       && event.detail != static_cast<int>(trace::CrashReason::DiskFull)) {
                lasting[{event.node, event.kind}] = "crashed";
            } else if (event.kind == trace::Kind::Cpu) {
                const auto cpu = event.payload->describe();
                lasting[{event.node, event.kind}] = describe::toText(cpu);
                if (describe::fromValue<faults::network::CpuCondition>(cpu).value()
                    == faults::network::CpuCondition{}) {
                    lasting.erase({event.node, event.kind});
                }
            }
        }
        auto& symptoms = all.emplace_back(past);
        for (const auto& [key, what] : lasting) {
            symptoms.insert(events.about().nameOf(key.first) + " " + what);
        }
        addSymptomsOfState(run, last, symptoms);
    }
    return all;
}

/// With another seed, a fault hits the node that has the same role.
std::multiset<std::string> withoutNodeNames(const std::multiset<std::string>& symptoms)
{
    static const std::regex name("\\b[nb][0-9]\\b");
    std::multiset<std::string> anonymous;
    for (const auto& each : symptoms) {
        anonymous.insert(std::regex_replace(each, name, "node"));
    }
    return anonymous;
}

class EveryFault : public testing::TestWithParam<std::size_t>
{
protected:
    /// The first fault is a decoy, which a rerun can omit.
    [[nodiscard]] std::string scriptOf(const std::vector<PlacedFault>& placed) const
    {
        std::multimap<int, std::string> lines{{decoyAt, "network reorder=1% for 50ms"}};
        for (const auto& fault : placed) {
            if (!fault.line.starts_with("request")) {
                lines.emplace(fault.from,
                              fault.line
                                  + (fault.repair.empty()
                                         ? ""
                                         : fmt::format(" for {}ms", fault.to - fault.from))
                                  + (fault.times > 1 ? " " + toText(fault.repetition()) : ""));
            } else {
                addWrittenLines(fault, fault.repair, lines);
            }
        }
        auto text = m_cluster;
        for (const auto& [at, line] : lines) {
            text += fmt::format("at {}ms {}\n", at, line);
        }
        return text + fmt::format("at {}ms stop\n", runLength);
    }

    static void addWrittenLines(const PlacedFault& fault, const std::string& repair,
                                std::multimap<int, std::string>& lines)
    {
        for (int i = 0; i < static_cast<int>(fault.times); ++i) {
            lines.emplace(fault.from + i * PlacedFault::period, fault.line);
            if (!fault.repair.empty()) {
                lines.emplace(fault.to + i * PlacedFault::period, repair);
            }
        }
    }

    /// Performs the faults by hand, and returns the saved session.
    [[nodiscard]] std::string sessionOf(const std::vector<PlacedFault>& placed, bool overlaps) const
    {
        std::multimap<int, std::string> lines{{decoyAt, "network reorder=1%"},
                                              {decoyAt + 50, "network reset"}};
        for (const auto& fault : placed) {
            const bool needsEnd = overlaps && !fault.line.starts_with("request");
            addWrittenLines(fault, needsEnd ? "end " + fault.line : fault.repair, lines);
        }
        session::EditedSession run(m_cluster);
        for (const auto& [at, line] : lines) {
            run.click(at, line);
        }
        run.runTo(runLength);
        return run.session->toSessionText({}).value();
    }

    /// While only one of the faults is active, the cluster looks as if that fault were alone.
    void expectSymptoms(const std::string& path, const session::Recording& run,
                        bool hasOtherSeed = false) const
    {
        const auto found = symptomsOf(run);
        for (std::size_t probe = 0; probe < found.size(); ++probe) {
            const auto at = firstProbe + probeGap * static_cast<int>(probe);
            auto expected = m_together[probe];
            if (std::ranges::count_if(m_placed,
                                      [&](const auto& each) { return each.isActiveAt(at); })
                < 2) {
                expected.clear();
                for (const auto& alone : m_alone) {
                    expected.insert(alone[probe].begin(), alone[probe].end());
                }
            } else if (hasOtherSeed) {
                continue;
            }
            ASSERT_EQ(hasOtherSeed ? withoutNodeNames(found[probe]) : found[probe],
                      hasOtherSeed ? withoutNodeNames(expected) : expected)
                << path << ", at " << at << " ms:\n"
                << run.trace->about().scenario;
        }
    }

    static EventId actAt(const session::Recording& run, int at)
    {
        auto event = trace::eventAt(*run.trace, instantAtMs(at) - Duration(1));
        for (++event.value; (*run.trace)[event].kind != trace::Kind::Act; ++event.value) { }
        return event;
    }

    void expectAfterEdit(const std::string& path, const session::Recording& run,
                         const session::FaultEdit& edit) const
    {
        const auto editor = session::RunEditor::create(session::RunPrefix::from(run)).value();
        const auto edited = editor.preview(edit);
        ASSERT_TRUE(edited) << path << ": " << edited.error().message;
        EXPECT_THAT(edited->skipped, testing::IsEmpty()) << path << "\n" << edited->text;
        expectSymptoms(path, {edited->run.recording.trace, edited->states});
    }

    /// The last fault comes from elsewhere, where its plain repair ended nothing else.
    void checkEdits(bool isClicked) const
    {
        const auto& last = m_placed.back();
        const auto runWith = [&](const std::optional<PlacedFault>& instead) {
            std::vector placed(m_placed.begin(), m_placed.end() - 1);
            if (instead) {
                placed.push_back(*instead);
            }
            return commandLineRun(isClicked ? sessionOf(placed, false) : scriptOf(placed));
        };
        const auto from = instantAtMs(last.from);
        const auto to = last.repair.empty() ? from : instantAtMs(last.to);
        const auto late = runWith(PlacedFault{last.line, last.repair, 3100, 3200});
        expectAfterEdit("drag", late,
                        session::ChangeFault{.fault = actAt(late, 3100),
                                             .from = from,
                                             .to = to,
                                             .repetition = last.repetition()});
        const auto other =
            runWith(PlacedFault{"rule delay 1ms any as other", "unrule other", 3100, 3200});
        expectAfterEdit("inspector", other,
                        session::ChangeFault{.fault = actAt(other, 3100),
                                             .from = from,
                                             .to = to,
                                             .act = last.act(),
                                             .repetition = last.repetition()});
        expectAfterEdit("added", runWith(std::nullopt),
                        session::AddFault{last.act(), from, to, last.repetition()});
    }

    void checkReplays(const std::string& text) const
    {
        const auto run = commandLineRun(text);
        const auto whole = session::RunPrefix::from(run);
        expectSymptoms("run", run);
        expectSymptoms("rerun",
                       session::runWithout(whole, actAt(run, decoyAt)).value().run.recording);
        expectAfterEdit("deleted decoy", run, session::DeleteFault{actAt(run, decoyAt)});

        session::EditedSession opened(text);
        opened.runTo(runLength);
        session::EditedSession reopened(opened.session->toSessionText({}).value());
        expectSymptoms("reopened", session::RunPrefix::from(reopened.branch()).recording);

        auto searched = m_cluster;
        const auto plan =
            scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value();
        const auto recorded = find::recordActs(plan).value();
        for (const auto& act : recorded.acts) {
            searched +=
                fmt::format("at {} {}\n", toScenarioText(act.at.time_since_epoch()), act.text);
        }
        expectSymptoms("search",
                       commandLineRun(searched + fmt::format("at {}ms stop\n", runLength)));

        const auto timed = timedRunOf(whole, whole.end, {}).value();
        for (const std::uint64_t offset : {0U, 1U}) {
            const auto again = rerun(timed, *timed.cluster, offset, FaultMode::Kept, {});
            ASSERT_TRUE(again) << again.error().message;
            expectSymptoms("timed rerun", commandLineRun(again->scenario), offset > 0);
        }
        const auto experiment = prepare(designOfRun(text, {}).value());
        ASSERT_TRUE(experiment) << experiment.error().message;
        // An operator's request would wait behind the load that the experiment adds.
        static const std::regex load("\nload [^\n]*");
        const auto other = scenarioOf(*experiment, 1);
        const bool hasRequests = m_placed.front().line.starts_with("request");
        expectSymptoms("experiment",
                       commandLineRun(hasRequests ? std::regex_replace(other, load, "") : other),
                       true);
    }

    void check(const std::vector<PlacedFault>& placed, bool isClicked)
    {
        m_placed = placed;
        m_alone.clear();
        for (const auto& fault : placed) {
            const auto& alone = m_alone.emplace_back(symptomsOf(commandLineRun(scriptOf({fault}))));
            const auto during = static_cast<std::size_t>((fault.from - firstProbe) / probeGap + 1);
            EXPECT_THAT(alone[during - 1], testing::IsEmpty());
            EXPECT_THAT(alone[during], testing::Not(testing::IsEmpty())) << fault.line;
            EXPECT_EQ(alone.back().empty(), !fault.repair.empty()) << fault.line;
        }
        SCOPED_TRACE((isClicked ? "clicked:\n" : "scripted:\n") + scriptOf(placed));
        m_together = symptomsOf(commandLineRun(scriptOf(placed)));
        checkReplays(isClicked ? sessionOf(placed, placed.size() > 1) : scriptOf(placed));
        checkEdits(isClicked);
    }

    const FaultSample& partnerOf(const FaultSample& sample, Dice& dice, bool isRival) const
    {
        std::vector<const FaultSample*> partners;
        for (const auto& each : faultSamples()) {
            const bool isBackend = sample.family == FaultFamily::Backend;
            if ((each.family == FaultFamily::Backend) == isBackend
                && (isBackend || (&each != &sample && (each.family == sample.family) == isRival))) {
                partners.push_back(&each);
            }
        }
        return *partners.at(dice.below(partners.size()));
    }

    std::string m_cluster;
    std::vector<PlacedFault> m_placed;
    std::vector<Symptoms> m_alone; ///< by the index in `m_placed`
    Symptoms m_together;
};

TEST_P(EveryFault, HitsAndRepairsTheSameTargets)
{
    const auto& sample = faultSamples().at(GetParam());
    const bool isBackend = sample.family == FaultFamily::Backend;
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    for (auto seed = first; seed <= (only != nullptr ? first : test::scaledSeeds(1)); ++seed) {
        SCOPED_TRACE(test::replayCommand(seed));
        auto dice = Dice(seed).fork(GetParam());
        m_cluster = isBackend
            ? fmt::format("cluster load_balancer seed={}\n", seed)
            : fmt::format("cluster raft seed={}\nregions eu {{n1 n2}} us {{n3 n4 n5}} others=5ms\n",
                          seed);
        const auto target = dice.below(3);
        const auto place = [&](const FaultSample& each, std::uint64_t shift, int from, int to) {
            const auto node = [&](std::uint64_t index) {
                return isBackend ? fmt::format("b{}", 1 + index % 3)
                                 : fmt::format("n{}", 3 + index % 3);
            };
            const auto fill = [&](const std::string& line) {
                return fmt::format(fmt::runtime(line), node(target + shift),
                                   node(target + shift + 1));
            };
            return PlacedFault{fill(each.line), fill(each.repair), from, to};
        };
        const bool isClicked = dice.chance(0.5);
        check({place(sample, 0, 2200, 2600)}, isClicked);
        auto repeated = place(sample, 0, 2200, 2300);
        repeated.times = sample.name == "replacedDisk" ? 1 : 3; // one replacement at a time
        check({repeated}, !isClicked);

        for (const bool isRival : {true, false}) {
            const auto* earlier = &sample;
            const auto* later = &partnerOf(sample, dice, isRival);
            if (later->name == "partition") { // it would replace the cuts before it
                std::swap(earlier, later);
            }
            // A node cannot crash twice, and its crash or a new disk ends other faults.
            const auto stopsNode = [](const FaultSample* each) {
                return each->family == FaultFamily::Life || each->name == "replacedDisk";
            };
            const std::uint64_t shift = isBackend || stopsNode(earlier) || stopsNode(later) ? 2 : 0;
            check({place(*earlier, 0, 2200, 2700),
                   place(*later, shift, 2400, dice.chance(0.5) ? 2500 : 2900)},
                  isClicked == isRival);
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Kinds, EveryFault, testing::Range<std::size_t>(0, faultSamples().size()),
                         [](const auto& each) { return faultSamples().at(each.param).name; });

} // namespace
} // namespace lightcone::search::experiment
