// Each decision that the nodes' states show is named by the title of its step. The oracle compares
// the states field by field, and knows nothing of rules, ranks or templates.

#include "engine/core/dice.h"
#include "engine/describe/text.h"
#include "engine/session/runner/recording.h"
#include "engine/session/stepping/step_summary.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <fmt/format.h>
#include <map>
#include <regex>
#include <set>

namespace lightcone::session {
namespace {

using describe::Value;

/// A decision, and the patterns that its step's title must contain.
struct SeenDecision
{
    std::string kind;
    std::vector<std::string> patterns;
};

using SeenFields = std::map<std::string, Value>;

std::string plainTextAt(const Value& value, std::string_view path = "")
{
    const auto* found = value.exists() ? value.findPath(path) : nullptr;
    return found == nullptr                                 ? ""
        : found->held().kind() == describe::ShapeKind::Text ? found->held().asText()
                                                            : describe::toText(found->held());
}

const Value::List& childrenAt(const Value& value, std::string_view path = "")
{
    static const Value::List none;
    const auto* found = value.exists() ? value.findPath(path) : nullptr;
    return found != nullptr ? found->held().children() : none;
}

std::string wholeWord(const std::string& word)
{
    return "(^|[^a-z0-9])" + word + "($|[^a-z0-9])";
}

class StateOracle
{
public:
    static constexpr std::array fieldNames{
        "role",   "term",    "ballot", "log",      "logStart",     "commitIndex", "chosenIndex",
        "commit", "members", "runs",   "outcomes", "transactions", "directory",   "backends"};

    explicit StateOracle(const trace::RunInfo& about)
        : m_about(about)
    {
    }

    std::vector<SeenDecision> compare(NodeId node, SeenFields before, SeenFields after)
    {
        m_before = std::move(before);
        m_after = std::move(after);
        m_found.clear();
        findLeader(node);
        findLogChanges();
        findTransactions();
        findSagas();
        findMovesAndEjections();
        return m_found;
    }

private:
    [[nodiscard]] std::string nameOf(const Value& node) const
    {
        return wholeWord(m_about.nameOf(node.held().asNode()));
    }

    void findLeader(NodeId node)
    {
        const auto role = plainTextAt(m_after["role"]);
        if (role == "leader" && plainTextAt(m_before["role"]) != role) {
            const auto epoch = plainTextAt(m_after["term"]) + plainTextAt(m_after["ballot"]);
            m_found.push_back({"leader", {m_about.nameOf(node), "leader", wholeWord(epoch)}});
        }
        const auto& members = childrenAt(m_after["members"]);
        const auto& former = childrenAt(m_before["members"]);
        if (role == "monitor" && !members.empty() && !former.empty() && members[0] != former[0]) {
            m_found.push_back({"leader", {nameOf(members[0])}});
        }
    }

    static const Value* entryAt(SeenFields& fields, std::uint64_t index)
    {
        const auto& log = childrenAt(fields["log"]);
        const auto start = fields["logStart"].asUInt();
        return index >= start && index - start < log.size()
                && log[index - start].find("command")->name() != "Gap"
            ? &log[index - start]
            : nullptr;
    }

    /// Returns the value that the entry writes. The loads write each value once.
    static std::string valueOf(const Value& entry)
    {
        const auto value = plainTextAt(entry, "command.value");
        return value.empty() ? "." : wholeWord(value);
    }

    void findLogChanges()
    {
        if (!m_after["log"].exists()) {
            return;
        }
        const auto end = m_before["logStart"].asUInt() + childrenAt(m_before["log"]).size();
        for (auto index = m_after["logStart"].asUInt(); index < end; ++index) {
            const auto* old = entryAt(m_before, index);
            const auto* now = entryAt(m_after, index);
            if (old != nullptr
                && (now == nullptr || *now->find("command") != *old->find("command")
                    || plainTextAt(*now, "term") != plainTextAt(*old, "term"))) {
                m_found.push_back({"overwrite", {"^[^.]*discards", valueOf(*old)}});
                break;
            }
        }
        for (const auto* name : {"commitIndex", "chosenIndex", "commit"}) {
            if (m_after[name].exists() && m_after[name].asUInt() > m_committed) {
                const auto* first = entryAt(m_after, m_before[name].asUInt() + 1);
                m_found.push_back(
                    {"commit", {"commits|chosen", first != nullptr ? valueOf(*first) : "."}});
                m_committed = m_after[name].asUInt();
            }
        }
    }

    void findOutcome(const std::string& number, const std::string& verb)
    {
        if (m_decided.insert(number).second) {
            m_found.push_back({verb, {verb, wholeWord(number) + "|similar"}});
        }
    }

    void findTransactions()
    {
        const auto& open = childrenAt(m_after["transactions"]);
        for (std::size_t i = 0; i + 1 < open.size(); i += 2) {
            const auto phase = plainTextAt(open[i + 1], "phase");
            if (phase == "committing" || phase == "aborting") {
                findOutcome(plainTextAt(open[i]), phase == "aborting" ? "abort" : "commit");
            }
        }
        const auto& ended = childrenAt(m_after["outcomes"]);
        for (std::size_t i = 0; i + 1 < ended.size(); i += 2) {
            findOutcome(plainTextAt(ended[i]),
                        plainTextAt(ended[i + 1]) == "aborted" ? "abort" : "commit");
        }
    }

    void findSagas()
    {
        for (const auto& run : childrenAt(m_after["runs"])) {
            const auto state = plainTextAt(run, "state");
            if (state == "completed" || state == "compensated") {
                findOutcome(plainTextAt(run, "saga"),
                            state == "completed" ? "complet" : "compensat");
            }
        }
    }

    void findMovesAndEjections()
    {
        for (const auto& place : childrenAt(m_after["directory"], "places")) {
            for (const auto& old : childrenAt(m_before["directory"], "places")) {
                if (*old.find("shard") == *place.find("shard")
                    && *old.find("owner") != *place.find("owner")) {
                    m_found.push_back({"move", {nameOf(*place.find("owner")) + "|similar"}});
                }
            }
        }
        const auto& backends = childrenAt(m_after["backends"]);
        for (std::size_t i = 0; i + 1 < backends.size(); i += 2) {
            const auto now = plainTextAt(backends[i + 1], "standing");
            const auto old =
                plainTextAt(m_before["backends"], plainTextAt(backends[i]) + ".standing");
            if ((now == "ejected" || now == "down") && (old == "up" || old == "slowStart")) {
                m_found.push_back({"ejection", {nameOf(backends[i]), "eject|down"}});
            }
        }
    }

    const trace::RunInfo& m_about;
    SeenFields m_before;
    SeenFields m_after;
    std::vector<SeenDecision> m_found;
    std::uint64_t m_committed = 0; ///< the highest index that any node has committed
    std::set<std::string> m_decided;
};

struct TitleWalk
{
    const char* name;
    const char* cluster;
    const char* load;
    std::vector<std::string> acts;
    std::set<std::string> kinds; ///< the kinds of decision that the walks must reach
};

std::string scenarioOfWalk(const TitleWalk& walk, std::uint64_t seed)
{
    Dice dice(seed);
    auto text = fmt::format("cluster {} seed={} clientTimeout=150ms\n{}\nrun 500ms\n", walk.cluster,
                            seed, walk.load);
    for (int i = 0; i < 6; ++i) {
        text += fmt::format("{}\nheal\nrun {}ms\n", walk.acts[dice.below(walk.acts.size())],
                            100 + dice.below(300));
    }
    return text;
}

/// Returns the decisions of each step. A node that starts only reloads what it had decided.
std::map<EventId, std::vector<SeenDecision>> decisionsOf(const Recording& recording)
{
    const auto& trace = *recording.trace;
    std::vector<EventId> steps;
    trace::forEach(trace, EventId(1), EventId(trace.size()), [&](EventId id, const auto& event) {
        if (trace::isStep(event)) {
            steps.push_back(id);
        }
    });
    StateOracle oracle(trace.about());
    std::map<NodeId, SeenFields> newest;
    std::map<EventId, std::vector<SeenDecision>> decisions;
    recording.states->visitFields(steps, [&](EventId id, const trace::MemberFields& members) {
        const auto& event = trace[id];
        SeenFields fields;
        for (const auto* name : StateOracle::fieldNames) {
            fields[name] = members.field(event.node, name);
        }
        const bool starts = event.kind == trace::Kind::Start || event.kind == trace::Kind::Restart;
        auto before = std::exchange(newest[event.node], fields);
        if (!fields["role"].exists() && !fields["outcomes"].exists()) {
            return true;
        }
        auto found = oracle.compare(event.node, starts ? fields : std::move(before), fields);
        if (!starts && !found.empty()) {
            decisions[id] = std::move(found);
        }
        return true;
    });
    return decisions;
}

class StepTitles : public testing::TestWithParam<TitleWalk>
{
};

TEST_P(StepTitles, NameEachDecisionThatTheStatesShow)
{
    std::set<std::string> reached;
    for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(test::scaledSeeds(4), 3); ++seed) {
        const auto text = scenarioOfWalk(GetParam(), seed);
        SCOPED_TRACE(text);
        const auto recording = recordScenario(scenario::parser::preparePlan(
                                                  scenario::parser::parseScenario(text).value())
                                                  .value())
                                   .value();
        for (const auto& [step, decisions] : decisionsOf(recording)) {
            const auto title =
                latestHeadline({*recording.trace, recording.states.get(), step, {}}).title;
            for (const auto& [kind, patterns] : decisions) {
                reached.insert(kind);
                for (const auto& pattern : patterns) {
                    ASSERT_TRUE(std::regex_search(title, std::regex(pattern)))
                        << "#" << step.value << ", " << kind << ": '" << title << "' lacks "
                        << pattern;
                }
            }
        }
    }
    EXPECT_THAT(reached, testing::IsSupersetOf(GetParam().kinds));
}

std::vector<std::string> faultsOfLeaders()
{
    return {"isolate leader\nrun 700ms", "crash leader for 500ms\nrun 700ms",
            "network loss=20%\nrun 400ms\nnetwork reset"};
}

constexpr const char* uniqueWrites = "load loop=open rate=20/s mix=\"put:1\" values=unique";

INSTANTIATE_TEST_SUITE_P(
    Protocols, StepTitles,
    testing::Values(
        TitleWalk{"raft",
                  "raft nodes=3 clients=8",
                  uniqueWrites,
                  faultsOfLeaders(),
                  {"leader", "commit", "overwrite"}},
        TitleWalk{"paxos",
                  "paxos nodes=3 clients=8",
                  uniqueWrites,
                  faultsOfLeaders(),
                  {"leader", "commit", "overwrite"}},
        TitleWalk{"singleValuePaxos",
                  "paxos mode=single nodes=3 clients=2",
                  "network loss=30%\nrequest propose blue from c1 to n1\n"
                  "request propose green from c2 to n2",
                  {"isolate n1\nrun 200ms", "isolate n2\nrun 200ms"},
                  {"commit"}},
        TitleWalk{"twoPhaseCommit",
                  "two_phase_commit clients=4",
                  "load loop=open rate=30/s keys=8 mix=\"{transact [write a 1, write b 1]}:1\"",
                  {"crash tm1 for 300ms\nrun 400ms", "crash p1 for 100ms\nrun 200ms",
                   "isolate p2\nrun 700ms"},
                  {"commit", "abort"}},
        TitleWalk{"saga",
                  "saga clients=4",
                  "load loop=open rate=10/s",
                  {"crash hotels for 1s\nrun 1100ms", "isolate flights\nrun 500ms"},
                  {"complet", "compensat"}},
        TitleWalk{"replication",
                  "replication clients=8",
                  uniqueWrites,
                  {"isolate n1\nrun 1s", "isolate n2\nrun 1s", "crash n1 for 800ms\nrun 1s"},
                  {"leader", "commit", "overwrite"}},
        TitleWalk{"partitioning",
                  "partitioning strategy=range clients=5",
                  "load clients=4 rate=20/s",
                  {"request move 1 s2 from c5\nrun 300ms", "request move 1 s3 from c5\nrun 300ms",
                   "crash s1 for 200ms\nrun 300ms"},
                  {"move"}},
        TitleWalk{"loadBalancer",
                  "load_balancer clients=8",
                  "load loop=open rate=50/s",
                  {"crash b1 for 900ms\nrun 1s", "isolate b2\nrun 1s"},
                  {"ejection"}}),
    [](const auto& each) { return std::string(each.param.name); });

} // namespace
} // namespace lightcone::session
