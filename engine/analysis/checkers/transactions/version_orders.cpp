#include "engine/analysis/checkers/transactions/isolation_analysis.h"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

using Writer = DependencyGraph::Writer;
constexpr auto noVersion = TransactionHistory::nobody;

/// Items grouped by a small integer key. Each group keeps its items in insertion order.
template <class Item>
class GroupedItems
{
public:
    GroupedItems(std::size_t groups, const std::vector<std::pair<std::uint32_t, Item>>& all)
        : m_starts(groups + 1)
        , m_items(all.size())
    {
        for (const auto& each : all) {
            ++m_starts[each.first + 1];
        }
        std::partial_sum(m_starts.begin(), m_starts.end(), m_starts.begin());
        auto next = m_starts;
        for (const auto& each : all) {
            m_items[next[each.first]++] = each.second;
        }
    }

    std::span<const Item> operator[](std::size_t group) const
    {
        return std::span(m_items).subspan(m_starts[group], m_starts[group + 1] - m_starts[group]);
    }

private:
    std::vector<std::uint32_t> m_starts;
    std::vector<Item> m_items;
};

/// The readers of each version, and the writers of the versions that follow it.
struct VersionOrder
{
    std::vector<std::pair<std::uint32_t, std::uint32_t>> readers;
    std::vector<std::pair<std::uint32_t, Writer>> successors; ///< in the order of the transactions

    /// Reads that end in a version, but differ from the key's longest read up to that version.
    std::vector<std::pair<std::uint32_t, std::uint32_t>> strayReaders;
    std::vector<bool> disputed; ///< by key, for lists: whether the reads disagree on the order
};

/// Adds the ww, wr and rw edges that follow from the version order. `counts(version)` returns
/// whether the version's writer is part of the graph.
template <class Counts>
void addDependencies(IsolationAnalysis& analysis, const VersionOrder& order, Counts counts)
{
    const auto size = analysis.history.versions().size();
    const GroupedItems readers(size, order.readers);
    const GroupedItems successors(size, order.successors);
    std::vector<Writer> next;
    for (std::uint32_t version = 0; version < size; ++version) {
        next.clear();
        for (const auto& each : successors[version]) {
            if (next.empty() || next.back().transaction != each.transaction) {
                next.push_back(each);
            }
        }
        analysis.graph.addAntiDependencies(version, readers[version], next);
        if (!counts(version)) {
            continue;
        }
        const auto writer = analysis.writerOf(version);
        for (const auto reader : readers[version]) {
            analysis.graph.add({writer, reader, Dependency::WriteRead, version, version});
        }
        const bool disputed =
            !order.disputed.empty() && order.disputed[analysis.history.versions()[version].key];
        for (const auto& each : next) {
            if (!disputed || !analysis.unread[each.version]) {
                analysis.graph.add(
                    {writer, each.transaction, Dependency::WriteWrite, version, each.version});
            }
        }
    }
    for (const auto& [version, reader] : order.strayReaders) {
        if (counts(version)) {
            analysis.graph.add(
                {analysis.writerOf(version), reader, Dependency::WriteRead, version, version});
        }
    }
}

struct ListRead
{
    std::uint32_t transaction = 0;
    const TransactionHistory::Access* access = nullptr;
};

/// Adds the readers to the version order. For each key, reports the first read that is not a prefix
/// of the key's longest read. `places` holds each version's first position in the longest read,
/// starting at 1.
void compareLists(IsolationAnalysis& analysis, const std::vector<ListRead>& longest,
                  const std::vector<std::uint32_t>& places, VersionOrder& order)
{
    const auto& history = analysis.history;
    auto& compared = analysis.findings.examined["incompatible-order"];
    order.disputed.assign(longest.size(), false);
    for (std::uint32_t i = 0; i < history.size(); ++i) {
        for (const auto& access : history.accessesOf(i)) {
            if (access.writes) {
                continue;
            }
            const auto& other = longest[access.key];
            const auto values = history.valuesOf(access);
            const auto differs = std::ranges::mismatch(values, history.valuesOf(*other.access));
            const bool agrees = differs.in1 == values.end();
            compared += !values.empty() && &access != other.access ? 1 : 0;
            (agrees && places[access.version] == access.count ? order.readers : order.strayReaders)
                .emplace_back(access.version, i);
            if (agrees || order.disputed[access.key]) {
                continue;
            }
            order.disputed[access.key] = true;
            if (!analysis.countAnomaly("incompatible-order")) {
                continue;
            }
            const bool same = other.transaction == i;
            const std::size_t second = same ? 0 : 1;
            analysis.report(
                "incompatible-order",
                fmt::format("at place {} of key {}, one read has {} and another has {}",
                            differs.in1 - values.begin() + 1, analysis.keyText(access.version),
                            analysis.valueText(*differs.in1), analysis.valueText(*differs.in2)),
                same ? std::vector{i} : std::vector{i, other.transaction},
                {{0, 0, analysis.describeRead("T1", access)},
                 {second, second, analysis.describeRead(same ? "T1" : "T2", *other.access)}});
        }
    }
}

void findDirtyUpdates(IsolationAnalysis& analysis, const ListRead& read)
{
    auto aborted = noVersion;
    for (const auto version : analysis.history.valuesOf(*read.access)) {
        const auto writer = analysis.writerOf(version);
        if (aborted == noVersion && analysis.endedAs(writer, history::OperationStatus::Failed)) {
            aborted = version;
        } else if (aborted != noVersion && analysis.endedAs(writer, history::OperationStatus::Ok)) {
            if (analysis.countAnomaly("dirty-update")) {
                analysis.report("dirty-update",
                                fmt::format("key {} grew on the write of a failed transaction",
                                            analysis.keyText(version)),
                                {analysis.writerOf(aborted), writer},
                                {{0, 0, analysis.describeWrite("T1", aborted) + ", and failed"},
                                 {0, 1, analysis.describeWrite("T2", version) + " after it"}});
            }
            aborted = noVersion;
        }
    }
}

/// Reports cycles in the version order, such as x replacing y while y replaces x. Returns whether
/// there is such a cycle.
bool findCyclicVersions(IsolationAnalysis& analysis, const std::vector<std::uint32_t>& replaced)
{
    bool found = false;
    std::vector<std::uint32_t> walkOf(replaced.size(), noVersion);
    for (std::uint32_t start = 0; start < replaced.size(); ++start) {
        auto version = start;
        for (; version != noVersion && walkOf[version] == noVersion; version = replaced[version]) {
            walkOf[version] = start;
        }
        if (version == noVersion || walkOf[version] != start) {
            continue;
        }
        found = true;
        if (!analysis.countAnomaly("cyclic-versions")) {
            continue;
        }
        std::vector<std::uint32_t> circle{version};
        while (replaced[circle.back()] != version) {
            circle.push_back(replaced[circle.back()]);
        }
        std::ranges::reverse(circle);
        std::vector<std::uint32_t> involved;
        std::vector<AnomalyStep> steps;
        for (std::size_t i = 0; i < circle.size(); ++i) {
            const auto next = (i + 1) % circle.size();
            involved.push_back(analysis.writerOf(circle[i]));
            steps.push_back(
                {i, next,
                 fmt::format("T{} wrote {} to key {}, and T{} replaced it with {}", i + 1,
                             analysis.valueText(circle[i]), analysis.keyText(version), next + 1,
                             analysis.valueText(circle[next]))});
        }
        analysis.report("cyclic-versions",
                        fmt::format("the values of key {} replace each other in a circle",
                                    analysis.keyText(version)),
                        involved, std::move(steps));
    }
    return found;
}

} // namespace

// The longest read of a key defines the order of its elements. Elements that are missing from that
// read are ordered after all elements in it. If the reads disagree, a missing element may be on a
// divergent branch, so it gets anti-dependencies but no write-write edge.
void orderLists(IsolationAnalysis& analysis)
{
    const auto& history = analysis.history;
    VersionOrder order;
    std::vector<ListRead> longest(history.keys().size());
    for (std::uint32_t i = 0; i < history.size(); ++i) {
        for (const auto& access : history.accessesOf(i)) {
            if (access.writes) {
                continue;
            }
            auto& best = longest[access.key];
            if (best.access == nullptr || access.count >= best.access->count) {
                best = {i, &access};
            }
        }
    }
    std::vector<std::uint32_t> places(history.versions().size(), 0);
    analysis.unread.assign(places.size(), true);
    std::vector<std::uint32_t> before(history.versions().size(), noVersion);
    std::vector<std::uint32_t> last;
    for (std::size_t key = 0; key < longest.size(); ++key) {
        last.push_back(history.keys()[key].initial);
        if (longest[key].access == nullptr) {
            continue;
        }
        findDirtyUpdates(analysis, longest[key]);
        std::uint32_t place = 0;
        for (const auto version : history.valuesOf(*longest[key].access)) {
            ++place;
            if (before[version] == noVersion) {
                places[version] = place;
                analysis.unread[version] = false;
                before[version] = std::exchange(last.back(), version);
            }
        }
    }
    compareLists(analysis, longest, places, order);
    const auto mayHaveHappened = [&](std::uint32_t version) {
        const auto writer = analysis.writerOf(version);
        return writer != TransactionHistory::nobody
            && !analysis.endedAs(writer, history::OperationStatus::Failed);
    };
    for (std::uint32_t i = 0; i < history.size(); ++i) {
        for (const auto& access : history.accessesOf(i)) {
            if (access.writes && mayHaveHappened(access.version)) {
                const auto known = before[access.version];
                order.successors.emplace_back(known != noVersion ? known : last[access.key],
                                              Writer{i, access.version});
            }
        }
    }
    addDependencies(analysis, order, mayHaveHappened);
}

// The initial nil precedes every value, and the version that a transaction read precedes the
// version that it wrote. Only a transaction's external accesses to a key count: its first read, if
// no write preceded it, and its last write.
void orderRegisters(IsolationAnalysis& analysis)
{
    const auto& history = analysis.history;
    const auto& versions = history.versions();
    VersionOrder order;
    std::vector<std::uint32_t> replaced(versions.size(), noVersion);
    // by key: (transaction, version read)
    std::vector<std::pair<std::uint32_t, std::uint32_t>> first(
        history.keys().size(), {TransactionHistory::nobody, noVersion});
    std::vector<Writer> writes;
    for (std::uint32_t i = 0; i < history.size(); ++i) {
        if (!analysis.endedAs(i, history::OperationStatus::Ok)) {
            continue;
        }
        for (const auto& access : history.accessesOf(i)) {
            auto& own = first[access.key];
            if (own.first != i) {
                own = {i, access.writes ? noVersion : access.version};
                if (!access.writes) {
                    order.readers.emplace_back(access.version, i);
                }
            }
            if (access.writes && !versions[access.version].intermediate) {
                writes.push_back({i, access.version});
                replaced[access.version] = own.second != access.version ? own.second : noVersion;
            }
        }
    }
    analysis.findings.examined["cyclic-versions"] =
        replaced.size() - static_cast<std::size_t>(std::ranges::count(replaced, noVersion));
    const bool cyclic = findCyclicVersions(analysis, replaced);
    for (const auto& write : writes) {
        const auto initial = history.keys()[versions[write.version].key].initial;
        order.successors.emplace_back(initial, write);
        if (const auto old = replaced[write.version];
            !cyclic && old != noVersion && old != initial) {
            order.successors.emplace_back(old, write);
        }
    }
    addDependencies(analysis, order, [&](std::uint32_t version) {
        return analysis.endedAs(versions[version].writer, history::OperationStatus::Ok)
            && !versions[version].intermediate;
    });
}

} // namespace lightcone::analysis::checkers
