#include "engine/analysis/checkers/transactions/cycles.h"

#include <algorithm>
#include <array>
#include <deque>
#include <limits>
#include <map>
#include <numeric>
#include <optional>
#include <tuple>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

using enum Dependency;

constexpr std::uint32_t noNode = std::numeric_limits<std::uint32_t>::max();

constexpr std::array<std::string_view, 6> cycleNames{"",  "G0", "G1c", "G-single", "G-nonadjacent",
                                                     "G2"};
constexpr std::array<std::string_view, 3> cycleEndings{"", processSuffix, realTimeSuffix};
constexpr std::array cycleOrders{CycleOrder::Data, CycleOrder::Process, CycleOrder::RealTime};

/// A class of cycles, defined by the edges that a cycle may contain.
struct CycleForm
{
    CycleKind kind = CycleKind::G2;
    CycleOrder order = CycleOrder::RealTime;

    [[nodiscard]] bool misses() const { return kind >= CycleKind::Single; }

    /// Returns whether the search must track if its last edge was an anti-dependency (rw).
    [[nodiscard]] bool remembers() const { return misses() && kind != CycleKind::G2; }

    /// Returns the type of the edge with which the search starts a cycle.
    [[nodiscard]] Dependency first() const
    {
        return kind == CycleKind::G0 ? WriteWrite : kind == CycleKind::G1c ? WriteRead : ReadWrite;
    }

    /// Returns the search state after following `edge`, or `noNode` if this form forbids the edge.
    /// A state is 2 * node, plus 1 if the last edge was an anti-dependency and remembers() is true.
    [[nodiscard]] std::uint32_t after(std::uint32_t state, const DependencyEdge& edge) const
    {
        const bool missed = (state & 1U) != 0;
        switch (edge.why) {
        case WriteWrite:
            break;
        case WriteRead:
            return kind == CycleKind::G0 ? noNode : edge.to * 2;
        case ReadWrite:
            return !misses() || missed ? noNode : edge.to * 2 + (remembers() ? 1 : 0);
        case Process:
            return order == CycleOrder::Process ? edge.to * 2 : noNode;
        case RealTime:
            return order == CycleOrder::RealTime ? edge.to * 2 : noNode;
        case Onward:
            return edge.to * 2 + (missed ? 1 : 0);
        }
        return edge.to * 2;
    }

    /// Returns whether reporting a cycle of this form makes a cycle of the other form redundant.
    [[nodiscard]] bool covers(CycleForm other) const
    {
        return misses() == other.misses() && kind <= other.kind && order <= other.order;
    }
};

/// The graph's edges, grouped by source node. Of parallel edges, only the strongest dependency is
/// kept. A process-order edge is kept as well, because some forms of cycles may need it instead.
struct Adjacency
{
    Adjacency(std::uint32_t nodes, const std::vector<DependencyEdge>& all)
        : starts(nodes + 1)
        , edges(all.size())
    {
        for (const auto& edge : all) {
            ++starts[edge.from + 1];
        }
        std::partial_sum(starts.begin(), starts.end(), starts.begin());
        auto next = starts;
        for (const auto& edge : all) {
            edges[next[edge.from]++] = edge;
        }
        std::uint32_t kept = 0;
        for (std::uint32_t node = 0; node < nodes; ++node) {
            const auto begin = std::exchange(starts[node], kept);
            std::sort(edges.begin() + begin, edges.begin() + next[node],
                      [](const DependencyEdge& a, const DependencyEdge& b) {
                          return std::tie(a.to, a.why, a.earlier, a.later)
                              < std::tie(b.to, b.why, b.earlier, b.later);
                      });
            for (auto i = begin; i < next[node]; ++i) {
                if (kept == starts[node] || edges[kept - 1].to != edges[i].to
                    || edges[i].why == Process) {
                    edges[kept++] = edges[i];
                }
            }
        }
        starts[nodes] = kept;
        edges.resize(kept);
    }

    [[nodiscard]] std::uint32_t states() const
    {
        return static_cast<std::uint32_t>(starts.size() - 1) * 2;
    }

    std::vector<std::uint32_t> starts;
    std::vector<DependencyEdge> edges;
};

/// Returns the strongly connected component of each state (Tarjan 1972), without recursion.
std::vector<std::uint32_t> componentsOf(const Adjacency& graph, CycleForm form)
{
    struct Visit
    {
        std::uint32_t state;
        std::uint32_t edge;
        std::uint32_t lowest;
    };
    std::vector<std::uint32_t> component(graph.states(), noNode);
    std::vector<std::uint32_t> number(graph.states(), 0);
    std::vector<std::uint32_t> open;
    std::vector<Visit> path;
    std::uint32_t numbered = 0;
    const auto enter = [&](std::uint32_t state) {
        number[state] = ++numbered;
        open.push_back(state);
        path.push_back({state, graph.starts[state / 2], numbered});
    };
    // Start at the last node. Most edges lead to later nodes, so the DFS stack then stays shallow.
    for (auto root = graph.states(); root > 0;) {
        root -= 2;
        if (number[root] == 0) {
            enter(root);
        }
        while (!path.empty()) {
            auto& visit = path.back();
            if (visit.edge < graph.starts[visit.state / 2 + 1]) {
                const auto next = form.after(visit.state, graph.edges[visit.edge++]);
                if (next != noNode && number[next] == 0) {
                    enter(next);
                } else if (next != noNode && component[next] == noNode) {
                    visit.lowest = std::min(visit.lowest, number[next]);
                }
                continue;
            }
            const auto done = visit;
            path.pop_back();
            if (done.lowest < number[done.state]) {
                path.back().lowest = std::min(path.back().lowest, done.lowest);
                continue;
            }
            while (component[done.state] == noNode) {
                component[open.back()] = done.state;
                open.pop_back();
            }
        }
    }
    return component;
}

/// Finds a short cycle of one form.
class CycleSearch
{
public:
    CycleSearch(const Adjacency& graph, CycleForm form)
        : m_graph(graph)
        , m_form(form)
        , m_component(componentsOf(graph, form))
        , m_reached(graph.states())
    {
    }

    /// Returns a cycle, or an empty list if none is found. Every edge within a component lies on a
    /// cycle, so the first unbounded search succeeds. The exception is G-single, which can be
    /// missed when the work budget runs out. The search for the next form then finds that cycle.
    std::vector<DependencyEdge> run()
    {
        constexpr std::size_t glance = 64;
        constexpr std::size_t triesAfterSuccess = 200;
        std::vector<const DependencyEdge*> firsts;
        for (const auto& edge : m_graph.edges) {
            if (edge.why == m_form.first()
                && m_component[std::size_t{edge.from} * 2]
                    == m_component[m_form.after(edge.from * 2, edge)]) {
                firsts.push_back(&edge);
            }
        }
        std::vector<DependencyEdge> best;
        std::size_t tries = 0;
        const auto attempt = [&](const DependencyEdge& first, std::size_t work) {
            auto found = close(first, work);
            if (!found.empty() && (best.empty() || found.size() < best.size())) {
                best = std::move(found);
            }
        };
        for (const auto* first : firsts) {
            attempt(*first, glance);
            if (best.size() == 2 || (!best.empty() && ++tries > triesAfterSuccess)) {
                return best;
            }
        }
        const auto enough = m_work + 16 * m_graph.edges.size() + 10'000;
        for (std::size_t i = 0; i < firsts.size() && best.size() != 2 && m_work < enough; ++i) {
            attempt(*firsts[i], std::numeric_limits<std::size_t>::max());
        }
        return best;
    }

private:
    struct VisitRecord
    {
        std::uint32_t search = 0;
        std::uint32_t before = 0;
        const DependencyEdge* edge = nullptr;
    };

    /// Returns the shortest cycle that starts with the edge `first`. Gives up and returns an empty
    /// list after examining `work` edges.
    std::vector<DependencyEdge> close(const DependencyEdge& first, std::size_t work)
    {
        const auto goal = first.from * 2;
        const auto start = m_form.after(goal, first);
        m_reached[start] = {++m_search, noNode, &first};
        m_queue.assign(1, start);
        while (!m_queue.empty()) {
            const auto state = m_queue.front();
            m_queue.pop_front();
            for (auto i = m_graph.starts[state / 2]; i < m_graph.starts[state / 2 + 1]; ++i) {
                ++m_work;
                if (work-- == 0) {
                    return {};
                }
                const auto& edge = m_graph.edges[i];
                const bool barred = m_form.kind == CycleKind::Single && edge.why == ReadWrite;
                const auto next = barred ? noNode : m_form.after(state, edge);
                if (next == noNode || m_component[next] != m_component[goal]
                    || m_reached[next].search == m_search) {
                    continue;
                }
                m_reached[next] = {m_search, state, &edge};
                if (next == goal) {
                    return pathTo(goal);
                }
                // an edge from a junction adds nothing to the cycle's length
                if (edge.why == Onward) {
                    m_queue.push_front(next);
                } else {
                    m_queue.push_back(next);
                }
            }
        }
        return {};
    }

    /// Returns the edges of the path to `goal`, with junctions removed. If the path visits a
    /// transaction twice, only the loop between the two visits is returned. That loop is also a
    /// valid cycle, because it begins and ends without an anti-dependency.
    [[nodiscard]] std::vector<DependencyEdge> pathTo(std::uint32_t goal) const
    {
        std::vector<const DependencyEdge*> backwards;
        for (auto state = goal; state != noNode; state = m_reached[state].before) {
            backwards.push_back(m_reached[state].edge);
        }
        std::vector<DependencyEdge> steps;
        for (auto each = backwards.rbegin(); each != backwards.rend(); ++each) {
            if ((*each)->why == Onward) {
                steps.back().to = (*each)->to;
                steps.back().later = (*each)->later;
            } else {
                steps.push_back(**each);
            }
        }
        std::map<std::uint32_t, std::ptrdiff_t> arrivals;
        for (auto step = steps.begin(); step != steps.end(); ++step) {
            const auto [earlier, isNew] = arrivals.try_emplace(step->to, step - steps.begin());
            if (!isNew) {
                return {steps.begin() + earlier->second + 1, step + 1};
            }
        }
        return steps;
    }

    const Adjacency& m_graph;
    CycleForm m_form;
    std::vector<std::uint32_t> m_component;
    std::vector<VisitRecord> m_reached;
    std::deque<std::uint32_t> m_queue;
    std::uint32_t m_search = 0;
    std::size_t m_work = 0;
};

CycleForm formOf(const std::vector<DependencyEdge>& cycle)
{
    const auto count = [&](Dependency why) {
        return std::ranges::count(cycle, why, &DependencyEdge::why);
    };
    bool adjacent = false;
    for (std::size_t i = 0; i < cycle.size(); ++i) {
        adjacent |= cycle[i].why == ReadWrite && cycle[(i + 1) % cycle.size()].why == ReadWrite;
    }
    const auto kind = adjacent  ? CycleKind::G2
        : count(ReadWrite) > 1  ? CycleKind::Nonadjacent
        : count(ReadWrite) == 1 ? CycleKind::Single
        : count(WriteRead) > 0  ? CycleKind::G1c
                                : CycleKind::G0;
    return {kind,
            count(RealTime) > 0      ? CycleOrder::RealTime
                : count(Process) > 0 ? CycleOrder::Process
                                     : CycleOrder::Data};
}

/// Returns the isolation models that forbid at least one cycle of the graph.
Isolation modelsBrokenBy(const Adjacency& graph)
{
    const auto has = [&](CycleForm form) {
        const auto component = componentsOf(graph, form);
        for (std::uint32_t state = 0; state < component.size(); ++state) {
            if (component[state] != state && component[state] != noNode) {
                return true;
            }
        }
        return false;
    };
    if (!has({CycleKind::G2, CycleOrder::RealTime})) {
        return Isolation::None;
    }
    // A cycle that exists with one order also exists with all later orders. So a kind of cycle that
    // has been found is not searched for again.
    constexpr std::array kinds{CycleKind::G2, CycleKind::Nonadjacent, CycleKind::G1c,
                               CycleKind::G0};
    auto broken = Isolation::None;
    const auto* kind = kinds.begin();
    for (const auto order : cycleOrders) {
        for (; kind != kinds.end() && has({*kind, order}); ++kind) {
            broken = broken | modelsForbidding(*kind, order);
        }
    }
    return broken;
}

/// A strongly connected component of the graph. Its edges use indices into `nodes`.
struct Component
{
    std::vector<std::uint32_t> nodes;
    std::vector<DependencyEdge> edges;
};

/// Returns the strongly connected components that contain a cycle of the given form.
/// `form.remembers()` must be false.
std::map<std::uint32_t, Component> cyclicPartsOf(const Adjacency& graph, CycleForm form,
                                                 bool withProcesses)
{
    const auto component = componentsOf(graph, form);
    std::map<std::uint32_t, Component> parts;
    std::vector<std::uint32_t> places(graph.states() / 2, noNode);
    for (auto edge : graph.edges) {
        const auto own = component[std::size_t{edge.from} * 2];
        if (own != component[std::size_t{edge.to} * 2] || (edge.why == Process && !withProcesses)) {
            continue;
        }
        auto& part = parts[own];
        for (auto* end : {&edge.from, &edge.to}) {
            if (places[*end] == noNode) {
                places[*end] = static_cast<std::uint32_t>(part.nodes.size());
                part.nodes.push_back(*end);
            }
            *end = places[*end];
        }
        part.edges.push_back(edge);
    }
    return parts;
}

/// Returns the forms of cycles that the models forbid, the most severe first.
std::vector<CycleForm> formsForbiddenBy(Isolation models)
{
    std::vector<CycleForm> forms;
    for (const auto order : cycleOrders) {
        const auto last =
            followsOrder(models, order) ? forbiddenCycle(models, order) : CycleKind::None;
        for (int kind = 1; kind <= static_cast<int>(last); ++kind) {
            forms.push_back({static_cast<CycleKind>(kind), order});
        }
    }
    return forms;
}

void addCyclesOf(const Component& component, std::span<const CycleForm> forms,
                 std::vector<Cycle>& cycles)
{
    const Adjacency graph(static_cast<std::uint32_t>(component.nodes.size()), component.edges);
    std::vector<CycleForm> found;
    const auto isCovered = [&](CycleForm form) {
        return std::ranges::any_of(found, [&](CycleForm each) { return each.covers(form); });
    };
    for (const auto expected : forms) {
        if (isCovered(expected)) {
            continue;
        }
        auto edges = CycleSearch(graph, expected).run();
        const auto form = formOf(edges);
        if (edges.empty() || isCovered(form)) {
            continue;
        }
        found.push_back(form);
        for (auto& edge : edges) {
            edge.from = component.nodes[edge.from];
            edge.to = component.nodes[edge.to];
        }
        std::rotate(edges.begin(), std::ranges::min_element(edges, {}, &DependencyEdge::from),
                    edges.end());
        cycles.push_back({std::string(cycleNames[static_cast<std::size_t>(form.kind)])
                              + std::string(cycleEndings[static_cast<std::size_t>(form.order)]),
                          std::move(edges)});
    }
}

} // namespace

DependencyGraph::DependencyGraph(std::size_t transactions)
    : m_transactions(static_cast<std::uint32_t>(transactions))
    , m_nodes(m_transactions)
{
}

void DependencyGraph::add(const DependencyEdge& edge)
{
    if (edge.from != edge.to) {
        m_edges.push_back(edge);
        ++m_counts[static_cast<std::size_t>(edge.why)];
    }
}

void DependencyGraph::addAntiDependencies(std::uint32_t version,
                                          std::span<const std::uint32_t> readers,
                                          std::span<const Writer> writers)
{
    if (readers.size() * writers.size() <= 4 * (readers.size() + writers.size())) {
        for (const auto reader : readers) {
            for (const auto& writer : writers) {
                add({reader, writer.transaction, ReadWrite, version, writer.version});
            }
        }
        return;
    }
    // Add junction nodes to avoid a quadratic number of edges. Junction `upTo + i` leads to writers
    // 0 to i, and junction `from + i` leads to writer i and all later writers.
    const auto count = static_cast<std::uint32_t>(writers.size());
    const auto upTo = m_nodes;
    const auto from = m_nodes + count;
    m_nodes += 2 * count;
    for (std::uint32_t i = 0; i < count; ++i) {
        add({upTo + i, writers[i].transaction, Onward, 0, writers[i].version});
        add({from + i, writers[i].transaction, Onward, 0, writers[i].version});
        if (i > 0) {
            add({upTo + i, upTo + i - 1, Onward});
            add({from + i - 1, from + i, Onward});
        }
    }
    for (const auto reader : readers) {
        auto place = static_cast<std::uint32_t>(
            std::ranges::lower_bound(writers, reader, {}, &Writer::transaction) - writers.begin());
        if (place > 0) {
            add({reader, upTo + place - 1, ReadWrite, version});
        }
        place += place < count && writers[place].transaction == reader ? 1 : 0;
        if (place < count) {
            add({reader, from + place, ReadWrite, version});
        }
    }
}

void DependencyGraph::addRealTime(std::span<const OperationInterval> intervals)
{
    // (position, is completion, transaction)
    std::vector<std::tuple<std::uint64_t, bool, std::uint32_t>> moments;
    for (std::uint32_t i = 0; i < m_transactions; ++i) {
        if (intervals[i].ending != history::OperationStatus::Failed) {
            moments.emplace_back(intervals[i].invoked, false, i);
        }
        if (intervals[i].ending == history::OperationStatus::Ok) {
            moments.emplace_back(intervals[i].closed, true, i);
        }
    }
    std::ranges::stable_sort(moments);
    auto junction = noNode; // reachable from every transaction that has completed so far
    std::vector<std::uint32_t> ended;
    for (const auto& [when, ends, transaction] : moments) {
        if (ends) {
            ended.push_back(transaction);
            continue;
        }
        if (!ended.empty()) {
            if (junction != noNode) {
                add({junction, m_nodes, Onward});
            }
            junction = m_nodes++;
            for (const auto each : ended) {
                add({each, junction, RealTime});
            }
            ended.clear();
        }
        if (junction != noNode) {
            add({junction, transaction, Onward});
        }
    }
}

void DependencyGraph::addProcessOrder(std::span<const OperationInterval> intervals)
{
    std::map<std::uint64_t, std::uint32_t> latest; // each process's latest successful transaction
    for (std::uint32_t i = 0; i < m_transactions; ++i) {
        if (intervals[i].ending == history::OperationStatus::Ok) {
            const auto before =
                std::exchange(latest.try_emplace(intervals[i].process, i).first->second, i);
            if (intervals[before].closed < intervals[i].invoked) {
                add({before, i, Process});
            }
        }
    }
}

DependencyGraph::Cycles DependencyGraph::findCycles(Isolation models) &&
{
    const Adjacency graph(m_nodes, std::exchange(m_edges, {}));
    Cycles cycles{{}, modelsBrokenBy(graph)};
    if (!implies(models, cycles.violated)) {
        return cycles;
    }
    const auto forms = formsForbiddenBy(models);
    CycleForm joining{forbiddenCycle(models, CycleOrder::Data), forms.back().order};
    joining.kind = joining.remembers() ? CycleKind::G2 : joining.kind;
    for (const auto& each :
         cyclicPartsOf(graph, joining, followsOrder(models, CycleOrder::Process))) {
        addCyclesOf(each.second, forms, cycles.forbidden);
    }
    std::ranges::stable_sort(cycles.forbidden, {}, [](const Cycle& cycle) {
        return std::pair(cycle.edges.size(), cycle.edges.front().from);
    });
    return cycles;
}

} // namespace lightcone::analysis::checkers
