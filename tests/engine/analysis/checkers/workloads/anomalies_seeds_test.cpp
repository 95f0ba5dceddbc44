#include "engine/analysis/checkers/transactions/cycles.h"
#include "engine/analysis/checkers/workloads/histories.h"
#include "tests/engine/analysis/checkers/workloads/databases.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <array>
#include <fmt/ranges.h>
#include <numeric>
#include <set>
#include <sstream>
#include <utility>

namespace lightcone::analysis::checkers {
namespace {

/// Runs the seeds from 1, or only LIGHTCONE_SEED, up to the first that fails.
template <class Run>
void forSeeds(std::uint64_t count, Run run)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const auto first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    const auto last = only != nullptr ? first : test::scaledSeeds(count);
    for (std::uint64_t seed = first; seed <= last && !testing::Test::HasFailure(); ++seed) {
        SCOPED_TRACE(test::replayCommand(seed));
        run(seed);
    }
}

WorkloadResult verdictOn(const std::string& history, ObjectKind objects, Isolation model)
{
    const auto* workload = objects == ObjectKind::Lists ? "txn-list-append" : "txn-rw-register";
    return checkHistoryText(history, {workload, model}).value().verdict;
}

TEST(DatabaseSeeds, EachPassesItsOwnModel)
{
    forSeeds(15, [](std::uint64_t seed) {
        for (const auto objects : {ObjectKind::Lists, ObjectKind::Registers}) {
            for (const auto kept : allIsolations()) {
                const auto verdict =
                    verdictOn(Database({objects, kept, 300, seed}).history(), objects, kept);
                EXPECT_EQ(verdict.undecided, "");
                EXPECT_TRUE(verdict.violations.empty())
                    << nameOf(kept) << ": " << verdict.violations.front().text;
                EXPECT_TRUE(implies(verdict.holding, kept)) << nameOf(kept);
            }
        }
    });
}

TEST(DatabaseSeeds, EachFailsAllStrongerModelsAndTheStrongestThatHoldsIsNamed)
{
    using enum Isolation;
    for (const auto objects : {ObjectKind::Lists, ObjectKind::Registers}) {
        for (const auto kept : allIsolations()) {
            const auto history = Database({objects, kept, 600}).history();
            const auto holding = verdictOn(history, objects, kept).holding;
            for (const auto model : allIsolations()) {
                SCOPED_TRACE(nameOf(kept) + " judged as " + nameOf(model));
                const auto verdict = verdictOn(history, objects, model);
                EXPECT_EQ(verdict.holding, holding);
                // A fractured read only gets a remark.
                EXPECT_EQ(verdict.violations.empty() && verdict.remarks.empty(),
                          implies(holding, model));
                // Registers do not show that a write was delayed.
                const bool shows = objects == ObjectKind::Lists || implies(model, ReadAtomic)
                    || !implies(model, StrongSessionReadUncommitted);
                if (shows && model != kept && implies(model, kept)) {
                    EXPECT_FALSE(verdict.violations.empty());
                }
            }
        }
    }
}

/// An access of a transaction on two lists.
struct ListAccess
{
    std::size_t key = 0;
    int value = 0; ///< 0: a read
    std::vector<int> read{};
};

using ListTransactions = std::vector<std::vector<ListAccess>>;

/// Four transactions whose accesses interleave, and a last one that reads both lists.
ListTransactions interleaved(Dice& dice)
{
    ListTransactions transactions(4);
    std::array<std::vector<int>, 2> lists;
    std::size_t current = 0;
    for (int value = 1; value <= 8; ++value) {
        current = dice.chance(0.6) ? dice.below(transactions.size()) : current;
        const auto key = dice.below(2);
        if (dice.chance(0.5)) {
            lists[key].push_back(value);
            transactions[current].push_back({key, value});
        } else {
            transactions[current].push_back({key, 0, lists[key]});
        }
    }
    transactions.push_back({{0, 0, lists[0]}, {1, 0, lists[1]}});
    return transactions;
}

/// Transactions with the same session keep their order.
bool hasSerialOrder(const ListTransactions& transactions,
                    const std::vector<std::uint64_t>& sessions)
{
    std::vector<std::size_t> order(transactions.size());
    std::iota(order.begin(), order.end(), 0);
    do {
        std::array<std::vector<int>, 2> lists;
        bool explains = true;
        std::map<std::uint64_t, std::size_t> latest;
        for (const auto place : order) {
            explains = explains && std::exchange(latest[sessions[place]], place) <= place;
            for (const auto& access : transactions[place]) {
                explains = explains && (access.value != 0 || access.read == lists[access.key]);
                if (access.value != 0) {
                    lists[access.key].push_back(access.value);
                }
            }
        }
        if (explains) {
            return true;
        }
    } while (std::next_permutation(order.begin(), order.end()));
    return false;
}

/// Each transaction ends before the next one begins.
std::string historyInTurn(const ListTransactions& transactions,
                          const std::vector<std::uint64_t>& processes)
{
    std::string history;
    for (std::size_t i = 0; i < transactions.size(); ++i) {
        std::string steps;
        for (const auto& each : transactions[i]) {
            steps += each.value != 0
                ? fmt::format("[:append {} {}]", each.key, each.value)
                : fmt::format("[:r {} [{}]]", each.key, fmt::join(each.read, " "));
        }
        history += fmt::format(
            "{{:process {1} :type :invoke :value [{0}]}} {{:process {1} :type :ok :value [{0}]}}\n",
            steps, processes[i]);
    }
    return history;
}

TEST(ListSeeds, AreSerializableIfAndOnlyIfSomeOrderExplainsThem)
{
    forSeeds(3'000, [](std::uint64_t seed) {
        using enum Isolation;
        Dice dice(seed);
        const auto transactions = interleaved(dice);
        std::vector<std::uint64_t> processes(transactions.size());
        std::ranges::generate(processes, [&] { return dice.below(3); });
        const auto history = historyInTurn(transactions, processes);
        const std::vector<std::pair<Isolation, std::vector<std::uint64_t>>> sessions{
            {Serializable, {0, 1, 2, 3, 4}},
            {StrongSessionSerializable, processes},
            {StrictSerializable, {0, 0, 0, 0, 0}}};
        for (const auto& [model, each] : sessions) {
            EXPECT_EQ(verdictOn(history, ObjectKind::Lists, model).violations.empty(),
                      hasSerialOrder(transactions, each))
                << nameOf(model) << '\n'
                << history;
        }
    });
}

/// Whether a read bears out what a step says about two elements. Other steps are not looked at.
bool isObserved(const trace::Explanation& explanation, std::size_t step,
                const ListTransactions& transactions)
{
    const auto& text = explanation.steps[step].text;
    std::vector<int> numbers;
    std::istringstream words(text);
    for (std::string word; words >> word;) {
        if (word.front() >= '0' && word.front() <= '9') {
            numbers.push_back(std::stoi(word));
        }
    }
    const auto anyRead = [](std::span<const std::vector<ListAccess>> among, int key, auto holds) {
        return std::ranges::any_of(among, [&](const auto& transaction) {
            return std::ranges::any_of(transaction, [&](const ListAccess& each) {
                return each.value == 0 && std::cmp_equal(each.key, key) && holds(each.read);
            });
        });
    };
    const auto lacksLast = [&](const auto& read) {
        return std::ranges::count(read, numbers.back()) == 0;
    };
    if (text.ends_with(" after it")) {
        return anyRead(transactions, numbers[1], [&](const auto& read) {
            return !lacksLast(read)
                && std::ranges::find(read, numbers[0]) < std::ranges::find(read, numbers[2]);
        });
    }
    if (text.find("a read has it without") != std::string::npos) {
        return anyRead(transactions, numbers[1], [&](const auto& read) {
            return lacksLast(read) && std::ranges::count(read, numbers[0]) > 0;
        });
    }
    const auto reader = (explanation.operations[explanation.steps[step].from].request - 1) / 2;
    return text.find(" read key ") == std::string::npos
        || anyRead(std::span(transactions).subspan(reader, 1), numbers[0], lacksLast);
}

TEST(ListSeeds, AreExplainedOnlyByOrdersThatAReadShows)
{
    forSeeds(3'000, [](std::uint64_t seed) {
        Dice dice(seed);
        auto transactions = interleaved(dice);
        for (auto& transaction : transactions) {
            for (auto& each : transaction) {
                if (auto& read = each.read; !read.empty() && dice.chance(0.4)) {
                    std::swap(read.back(), read[dice.below(read.size())]);
                    read.resize(read.size() - dice.below(2));
                }
            }
        }
        const auto history = historyInTurn(transactions, {0, 1, 2, 3, 4});
        bool inCycles = false;
        for (const auto& violation :
             verdictOn(history, ObjectKind::Lists, Isolation::StrictSerializable).violations) {
            const bool isCycle = violation.text.ends_with("in a circle");
            EXPECT_TRUE(isCycle || !inCycles) << violation.text << " follows a cycle";
            inCycles = isCycle;
            for (std::size_t i = 0; i < violation.explanation.steps.size(); ++i) {
                EXPECT_TRUE(isObserved(violation.explanation, i, transactions))
                    << violation.explanation.steps[i].text << '\n'
                    << history;
            }
        }
    });
}

/// The definitions of the models, on the steps of one cycle. They are told by their names.
bool forbids(Isolation models, const std::vector<DependencyEdge>& cycle)
{
    const auto has = [&](Dependency why) {
        return std::ranges::count(cycle, why, &DependencyEdge::why) > 0;
    };
    bool inARow = false;
    for (std::size_t i = 0; i < cycle.size(); ++i) {
        inARow |= cycle[i].why == Dependency::ReadWrite
            && cycle[(i + 1) % cycle.size()].why == Dependency::ReadWrite;
    }
    std::istringstream names(nameOf(models));
    for (std::string name; std::getline(names, name, ',');) {
        const bool ordered = name.starts_with("str");
        const bool timed = ordered && !name.starts_with("strong-session");
        const bool serial = name.ends_with("serializable") || name == "repeatable-read";
        if ((timed || !has(Dependency::RealTime)) && (ordered || !has(Dependency::Process))
            && (serial || !inARow)
            && (serial || name.ends_with("isolation") || !has(Dependency::ReadWrite))
            && (!name.ends_with("uncommitted") || !has(Dependency::WriteRead))) {
            return true;
        }
    }
    return false;
}

/// Tries every way to go on from the path, whose first transaction is its lowest.
bool closesForbidden(Isolation model, const std::vector<DependencyEdge>& edges,
                     std::vector<DependencyEdge>& path)
{
    if (!path.empty() && path.back().to == path.front().from) {
        return forbids(model, path);
    }
    for (const auto& edge : edges) {
        const bool fits = path.empty()
            || (edge.from == path.back().to && edge.to >= path.front().from
                && std::ranges::count(path, edge.to, &DependencyEdge::to) == 0);
        if (fits) {
            path.push_back(edge);
            if (closesForbidden(model, edges, path)) {
                return true;
            }
            path.pop_back();
        }
    }
    return false;
}

struct RandomGraph
{
    explicit RandomGraph(std::uint64_t seed)
    {
        Dice dice(seed);
        const auto any = [&] { return static_cast<std::uint32_t>(dice.below(size)); };
        for (auto left = 3 + dice.below(10); left > 0; --left) {
            const DependencyEdge edge{any(), any(), static_cast<Dependency>(dice.below(3))};
            graph.add(edge);
            edges.push_back(edge);
        }
        std::vector<OperationInterval> intervals;
        std::map<std::uint64_t, std::uint32_t> latest; // by process
        for (std::uint32_t i = 0; i < size; ++i) {
            const auto process = dice.below(5);
            auto begin = dice.below(10) * 2;
            if (const auto before = latest.find(process); before != latest.end()) {
                begin += intervals[before->second].closed + 1;
                edges.push_back({before->second, i, Dependency::Process});
            }
            latest[process] = i;
            intervals.push_back(
                {process, history::OperationStatus::Ok, begin, begin + 1 + dice.below(30) * 2});
        }
        graph.addRealTime(intervals);
        graph.addProcessOrder(intervals);
        for (std::uint32_t i = 0; i < size * size; ++i) {
            if (intervals[i / size].closed < intervals[i % size].invoked) {
                edges.push_back({i / size, i % size, Dependency::RealTime});
            }
        }
        std::erase_if(edges, [](const DependencyEdge& each) { return each.from == each.to; });
    }

    static constexpr std::uint32_t size = 7;
    DependencyGraph graph{size};
    std::vector<DependencyEdge> edges;
};

void expectCycleOf(const std::vector<DependencyEdge>& edges,
                   const std::vector<DependencyEdge>& cycle)
{
    std::set<std::uint32_t> passed;
    for (std::size_t i = 0; i < cycle.size(); ++i) {
        const auto& step = cycle[i];
        EXPECT_EQ(step.to, cycle[(i + 1) % cycle.size()].from);
        EXPECT_TRUE(passed.insert(step.from).second);
        EXPECT_TRUE(std::ranges::any_of(edges, [&](const DependencyEdge& each) {
            return each.from == step.from && each.to == step.to && each.why == step.why;
        }));
    }
}

TEST(GraphSeeds, HaveAForbiddenCycleIfAndOnlyIfTryingAllPathsFindsOne)
{
    forSeeds(1'500, [](std::uint64_t seed) {
        auto models = allIsolations();
        const auto count = models.size();
        models.push_back(models[seed % count] | models[seed / count % count]);
        for (const auto model : models) {
            RandomGraph random(seed);
            const auto [cycles, broken] = std::move(random.graph).findCycles(model);
            std::vector<DependencyEdge> path;
            const bool expected = closesForbidden(model, random.edges, path);
            EXPECT_EQ(!cycles.empty(), expected) << nameOf(model);
            EXPECT_EQ(implies(model, broken), expected) << nameOf(model);
            for (const auto& cycle : cycles) {
                EXPECT_TRUE(forbids(model, cycle.edges)) << cycle.name;
                expectCycleOf(random.edges, cycle.edges);
            }
        }
    });
}

TEST(GraphSeeds, JunctionsLeadFromEachReaderToEveryWriterButItself)
{
    forSeeds(500, [](std::uint64_t seed) {
        Dice dice(seed);
        constexpr std::uint32_t size = 24;
        std::vector<std::uint32_t> readers(size / 2);
        std::iota(readers.begin(), readers.end(), 0);
        const auto both = static_cast<std::uint32_t>(dice.below(size / 2));
        std::vector<DependencyGraph::Writer> writers{{both, both}};
        for (auto i = size / 2; i < size; ++i) {
            writers.push_back({i, i});
        }
        const DependencyEdge back{static_cast<std::uint32_t>(dice.below(size)),
                                  static_cast<std::uint32_t>(dice.below(size)),
                                  Dependency::WriteRead};
        DependencyGraph graph(size);
        graph.addAntiDependencies(0, readers, writers);
        graph.add(back);
        const auto cycles = std::move(graph).findCycles(Isolation::SnapshotIsolation).forbidden;
        const bool closes = back.from != back.to && back.to < size / 2
            && (back.from == both || back.from >= size / 2);
        ASSERT_EQ(cycles.size(), closes ? 1U : 0U);
        for (const auto& cycle : cycles) {
            ASSERT_EQ(cycle.edges.size(), 2U);
            const auto missed =
                std::ranges::find(cycle.edges, Dependency::ReadWrite, &DependencyEdge::why);
            EXPECT_EQ(missed->later, back.from);
        }
    });
}

TEST(KafkaSeeds, ASoundLogPassesAndEachLostSendIsNamed)
{
    forSeeds(100, [](std::uint64_t seed) {
        EXPECT_TRUE(checkHistoryText(logHistory(400, seed))->verdict.violations.empty());
        const auto lost = 1 + seed % 100;
        const auto checked = checkHistoryText(logHistory(400, seed, lost));
        const auto naming = testing::ContainsRegex(
            fmt::format("^(lost-write|unseen): no poll has {} of key", lost));
        EXPECT_THAT(checked->verdict.violations,
                    testing::Contains(testing::Field(&Verdict::text, naming)));
    });
}

} // namespace
} // namespace lightcone::analysis::checkers
