#include "engine/explain/episodes/composition.h"

#include "engine/explain/episodes/card_rows.h"
#include "engine/explain/episodes/symptoms.h"
#include "engine/faults/actions/stored_act.h"

#include <algorithm>
#include <charconv>

namespace lightcone::explain::episodes {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t maxEpisodes = 40;
constexpr std::size_t changesSearched = 64;

bool isEarlier(const Episode& one, const Episode& other)
{
    const auto order = [](const Episode& each) { return std::pair(each.from, each.event); };
    return order(one) < order(other);
}

/// Adds the requests of operators that are a cause of something, and have no episode yet.
void addRequests(std::vector<Episode>& findings, const trace::Trace& trace)
{
    std::set<EventId> causes;
    for (const auto& each : findings) {
        causes.insert(each.faults.begin(), each.faults.end());
    }
    for (const auto& each : findings) {
        causes.erase(each.act);
    }
    for (const auto id : causes) {
        if (auto act = faults::actions::actOf(trace.about(), trace[id]);
            act.verb == faults::actions::Verb::Request) {
            auto& request = findings.emplace_back(
                episodeAt(Kind::Fault, Type::Request, id, trace[id].at, trace[id].at));
            request.act = id;
            request.verb = act.verb;
            request.parts = {id};
            request.text = std::move(act.request);
        }
    }
}

/// A loss of which nothing else is known has the cause of what its step has written.
void explainLosses(std::vector<Episode>& findings, const trace::Trace& trace)
{
    std::vector<const Episode*> rows;
    for (const auto& each : findings) {
        if (each.kind == Kind::OfProtocol && each.follows && !each.reasons.empty()) {
            rows.push_back(&each);
        }
    }
    for (auto& loss : findings) {
        const auto isOfStep = [&](const Episode* row) {
            return row->from <= loss.from && row->to >= loss.from
                && trace[row->event].kind == trace::Kind::Write
                && std::ranges::includes(row->nodes, loss.nodes)
                && (row->count > 1 || trace[row->event].cause == loss.event);
        };
        const auto row = loss.is(Type::LostWrite) && !loss.follows
            ? std::ranges::find_if(rows, isOfStep)
            : rows.end();
        if (row != rows.end()) {
            blame(loss,
                  std::make_shared<const analysis::requests::CauseChain>((*row)->reasons.front().cause));
        }
    }
}

/// Adds an effect to a list, or folds it into its like.
void addEffect(std::vector<Episode>& effects, Episode effect)
{
    // Nodes that have caught up are not told together with those that have not.
    const auto same = std::ranges::find_if(effects, [&](const Episode& each) {
        return isRepeatOf(each, effect) && (each.kind != Kind::CatchUp || each.open == effect.open)
            && (!isCost(effect) || each.parts == effect.parts);
    });
    if (same != effects.end()) {
        fold(*same, effect);
    } else {
        effects.push_back(std::move(effect));
    }
}

class Composer
{
public:
    Composer(std::vector<Episode> findings, const Cluster& cluster)
        : m_cluster(cluster)
    {
        for (auto& each : findings) {
            const bool isParent =
                isChange(each) && !each.is(Type::Earlier) && !each.logged && !each.follows;
            (isParent ? m_changes : m_others).push_back(std::move(each));
        }
        foldSimultaneous();
        for (std::size_t i = 0; i < m_changes.size(); ++i) {
            for (const auto part : m_changes[i].parts) {
                m_changeIndices.emplace(part, i);
            }
        }
    }

    std::vector<Episode> compose() &&
    {
        std::vector<Episode> list;
        for (auto& each : m_others) {
            if (each.is(Type::CatchUp)) {
                m_catchUps[each.nodes.front()] = {each.to, each.follows};
            }
            m_hasFailures = m_hasFailures || (each.cost.failed > 0 && each.follows);
            doubtAfterReturn(each);
            if (auto* parent = parentOf(each); parent == nullptr) {
                list.push_back(std::move(each));
            } else if (isCost(each)) {
                addToFaults(std::move(each), *parent);
            } else {
                addEffect(parent->consequences, std::move(each));
            }
        }
        if (m_cluster.seesSilenceLate()) {
            std::erase_if(list, isHiccup);
        }
        nestCosts(list);
        std::ranges::move(m_changes, std::back_inserter(list));
        std::ranges::stable_sort(list, isEarlier);
        list = folded(std::move(list));
        dropTrifles(list);
        shorten(list);
        return list;
    }

private:
    /// The number of changes up to that instant.
    [[nodiscard]] std::size_t changesUntil(Instant at) const
    {
        return static_cast<std::size_t>(std::ranges::upper_bound(m_changes, at, {}, &Episode::from)
                                        - m_changes.begin());
    }

    [[nodiscard]] std::string_view meaning(const Episode& episode, std::string_view name) const
    {
        const auto* row =
            episode.kind == Kind::OfProtocol ? rowNamed(m_cluster.about(), episode.label) : nullptr;
        return row != nullptr ? meaningOf(*row, name) : std::string_view();
    }

    /// What was believed of a real node that was not heard is not why the others take it back.
    void doubtAfterReturn(Episode& episode) const
    {
        const auto count = m_cluster.seesSilenceLate() ? changesUntil(episode.from) : 0;
        for (auto i = count; i > 0 && m_changes[i - 1].kind == Kind::Recovery
             && episode.from - m_changes[i - 1].from < 5s;
             --i) {
            if (!episode.follows && meaning(episode, "is") == "adaptation") {
                episode.reasons.clear();
            }
        }
    }

    /// A leader can be replaced before its silence is noticed. A real node's evidence begins with
    /// its last step.
    Episode* faultOfFormer(const Episode& election)
    {
        const bool isPolled = !m_cluster.source().seesCrashes;
        const Duration slack = isPolled ? 5s : m_cluster.seesSilenceLate() ? 10s : 0s;
        const auto count = changesUntil(election.from + slack);
        for (auto i = count; i > 0 && count - i < changesSearched; --i) {
            auto& change = m_changes[i - 1];
            const bool mayBeEarlier = isPolled || change.from <= election.from
                || (change.type == Type::Silence && change.evidence.front() < election.event);
            if (change.is(Type::Crash, Type::Stop, Type::DiskFull, Type::Pause, Type::Silence,
                          Type::Partition)
                && mayBeEarlier && change.to + (change.is(Type::Crash) ? 1s : 0s) >= election.from
                && election.from - change.from < 30s
                && std::ranges::count(change.nodes, election.former) > 0) {
                return &change;
            }
        }
        return nullptr;
    }

    Episode* recoveryFrom(const Episode& fault)
    {
        for (auto i = changesUntil(fault.to); i > 0 && m_changes[i - 1].from == fault.to; --i) {
            auto& change = m_changes[i - 1];
            if (change.kind == Kind::Recovery
                && std::ranges::count(change.faults, fault.id()) > 0) {
                return &change;
            }
        }
        return nullptr;
    }

    Episode* parentOf(Episode& episode)
    {
        // What a log tells has its own reason and quotations, which a fold would lose.
        if (episode.isCondition || episode.logged) {
            return nullptr;
        }
        auto follows = episode.follows;
        // The cards of earlier releases say that only by the name.
        if (!episode.nodes.empty()
            && (meaning(episode, "is") == "catchUp" || episode.label == "snapshot")) {
            const auto found = m_catchUps.find(episode.nodes.front());
            follows = found != m_catchUps.end() && found->second.first >= episode.from
                ? found->second.second
                : follows;
        }
        if (const auto place = m_changeIndices.find(follows); place != m_changeIndices.end()) {
            auto& fault = m_changes[place->second];
            if (episode.kind == Kind::Election && m_cluster.seesSilenceLate()
                && fault.to > fault.from && episode.from > fault.to + 30s) {
                episode.trigger = {}; // the steps that would tell the true cause are missing
                episode.reasons.clear();
                episode.faults.clear();
                episode.follows = {};
                return nullptr;
            }
            auto* recovery = meaning(episode, "is") == "adaptation" && fault.to <= episode.from
                ? recoveryFrom(fault)
                : nullptr;
            return recovery != nullptr ? recovery : &fault;
        }
        // Where a silence cannot be seen, the absence of the former leader is the evidence.
        const auto& source = m_cluster.source();
        const bool isBlind = !source.seesStart || !m_cluster.facts().hasMarks();
        return isBlind && episode.kind == Kind::Election && episode.former
                && episode.trigger.kind == Trigger::Kind::Unknown
            ? faultOfFormer(episode)
            : nullptr;
    }

    /// Several acts of one moment are one entry, unless each may be undone by itself.
    void foldSimultaneous()
    {
        std::vector<Episode> result;
        for (std::size_t i = 0; i < m_changes.size(); ++i) {
            auto& each = m_changes[i];
            const auto isSame = [&](const Episode& other) {
                return isRepeatOf(other, each) && other.from == each.from
                    && (other.values == each.values || !each.is(Type::Restart, Type::Resume));
            };
            const bool mayFold = each.kind == Kind::Recovery
                ? !each.is(Type::Heal, Type::Link, Type::Clock, Type::Disk, Type::Cpu,
                           Type::Condition)
                : each.type == Type::Link && !result.empty()
                    && (result.back().count > 1
                        || (i + 1 < m_changes.size() && isSame(m_changes[i + 1])));
            if (!mayFold || result.empty() || !isSame(result.back())) {
                result.push_back(std::move(each));
                continue;
            }
            auto& first = result.back();
            fold(first, each);
            analysis::requests::addFaults(first.parts, each.parts);
            first.act = first.kind == Kind::Fault ? EventId{} : first.act;
        }
        m_changes = std::move(result);
    }

    /// A cost counts for each fault that its requests met. It is the consequence of only one.
    void addToFaults(Episode cost, Episode& parent)
    {
        std::vector met{&parent};
        for (const auto id : cost.faults) {
            const auto found = m_changeIndices.find(id);
            if (found != m_changeIndices.end()
                && std::ranges::count(met, &m_changes[found->second]) == 0) {
                met.push_back(&m_changes[found->second]);
            }
        }
        cost.parts = met.size() > 1 ? cost.faults : analysis::requests::FaultIds{};
        for (auto* fault : met) {
            addRequestsOf(*fault, cost);
            if (met.size() > 1) {
                addEffect(fault->shared, cost);
            }
        }
        addEffect(parent.consequences, std::move(cost));
    }

    static void adopt(Episode& parent, Episode child)
    {
        addCost(parent.cost, child.cost);
        addEffect(parent.consequences, std::move(child));
    }

    /// Without a fault, single requests are told with the start, the outage or the overload in
    /// which they waited.
    static void nestCosts(std::vector<Episode>& list)
    {
        const auto isHost = [](const Episode& each) {
            return each.is(Type::Start, Type::Outage, Type::Overload);
        };
        const auto hosts = std::stable_partition(list.begin(), list.end(), isHost);
        const auto start = std::find_if(list.begin(), hosts,
                                        [](const Episode& each) { return each.is(Type::Start); });
        const auto hostOf = [&](const Episode& cost) -> Episode* {
            const auto next = std::partition_point(
                list.begin(), hosts, [&](const Episode& each) { return each.from <= cost.to; });
            if (start != hosts && cost.to - start->to < 1s && cost.from - start->to < 100ms
                && cost.faults.empty()
                && cost.is(Type::Slow, Type::Backlog, Type::Overload, Type::Hanging)) {
                return &*start;
            }
            return !isHost(cost) && next != list.begin() && !std::prev(next)->is(Type::Start)
                    && std::prev(next)->to >= cost.from
                ? &*std::prev(next)
                : nullptr;
        };
        for (auto each = list.rbegin(); each != list.rend(); ++each) {
            if (auto* host = each->kind == Kind::Outage && !each->is(Type::Stale) ? hostOf(*each)
                                                                                  : nullptr) {
                const auto own = host->cost.latency;
                adopt(*host, *each);
                host->cost.latency = host->is(Type::Overload) ? own : host->cost.latency;
                each->count = 0;
            }
        }
        std::erase_if(list, [](const Episode& each) { return each.count == 0; });
    }

    /// Folds repeats between which no fault or recovery lies.
    static std::vector<Episode> folded(std::vector<Episode> list)
    {
        std::vector<Episode> result;
        std::map<std::pair<Kind, std::string>, std::size_t> newest;
        for (std::size_t i = 0; i < list.size(); ++i) {
            auto& each = list[i];
            const auto known = newest.find({each.kind, each.name() + each.label});
            auto* first = known != newest.end() ? &result[known->second] : nullptr;
            if (first != nullptr && !each.is(Type::Silence, Type::HeardLate)
                && folds(*first, each, std::span(list).subspan(i + 1))) {
                const auto cost = first->cost;
                for (auto& consequence : each.consequences) {
                    adopt(*first, std::move(consequence));
                }
                first->cost = cost;
                fold(*first, each);
                continue;
            }
            if (isChange(each)) {
                std::erase_if(newest,
                              [](auto& entry) { return entry.first.first != Kind::BrokenCheck; });
            } else {
                newest[{each.kind, each.name() + each.label}] = result.size();
            }
            result.push_back(std::move(each));
        }
        return result;
    }

    /// Each election has a cause of its own, so only three or more in quick succession fold.
    static bool folds(const Episode& first, const Episode& repeat, std::span<const Episode> later)
    {
        const auto follows = [](const Episode& one, const Episode& next) {
            return isRepeatOf(one, next) && next.from - one.to < 3s;
        };
        if (first.isCondition) {
            return first.open == repeat.open && first.values == repeat.values;
        }
        if (first.is(Type::Condition) || (first.logged && first.type != Type::Elected)) {
            return false;
        }
        if (first.type != Type::Elected && first.type != Type::Failover) {
            return first.kind != Kind::Election || repeat.from - first.to < 10s;
        }
        const auto isThird = [&](const Episode& each) { return follows(repeat, each); };
        const auto isExplained = [](const Episode& each) {
            return each.logged && each.logged->reason != LoggedReason::Unknown;
        };
        return follows(first, repeat) && repeat.trigger.kind == first.trigger.kind
            && !isExplained(first) && !isExplained(repeat)
            && (first.count > 1
                || std::ranges::any_of(later.first(std::min<std::size_t>(later.size(), 4)),
                                       isThird));
    }

    /// Some things are routine unless they repeat.
    void dropTrifles(std::vector<Episode>& list) const
    {
        // Between continents, one ordinary conflict can take a second.
        const auto striking = std::max<Duration>(
            1s, m_cluster.about().regions.empty() ? 0s : 4 * m_cluster.facts().baselineLatency());
        std::erase_if(list, [&](const Episode& each) {
            const auto longest = each.is(Type::Hanging) ? each.to - each.from : each.cost.latency;
            std::uint64_t minimum = each.is(Type::Slow, Type::Hanging) && longest < striking ? 10 : 1;
            const auto times = meaning(each, "times");
            std::from_chars(times.data(), times.data() + times.size(), minimum);
            return each.count < minimum && each.consequences.empty() && each.faults.empty()
                && !(m_hasFailures && each.cost.failed > 0);
        });
    }

    const Cluster& m_cluster;
    std::vector<Episode> m_changes;
    std::vector<Episode> m_others;
    std::map<EventId, std::size_t> m_changeIndices; ///< in m_changes
    std::map<NodeId, std::pair<Instant, EventId>>
        m_catchUps; ///< the newest: its end and its recovery
    bool m_hasFailures = false; ///< under a fault; then all are told, so that they add up
};

} // namespace

void completeFindings(std::vector<Episode>& findings, const trace::Trace& trace)
{
    explainLosses(findings, trace);
    addRequests(findings, trace);
    std::ranges::stable_sort(findings, isEarlier);
}

std::vector<Episode> composed(std::vector<Episode> findings, const Cluster& cluster)
{
    return Composer(std::move(findings), cluster).compose();
}

void shorten(std::vector<Episode>& list)
{
    if (list.size() <= maxEpisodes) {
        return;
    }
    // The start, broken checks, lost writes and the faults that still last stay in sight.
    const auto stays = [](const Episode& each) {
        const auto isLoss = [](const Episode& part) { return part.kind == Kind::LostWrite; };
        return each.type != Type::Earlier
            && (each.kind == Kind::Start || each.kind == Kind::BrokenCheck || each.open
                || isLoss(each) || std::ranges::any_of(each.consequences, isLoss));
    };
    constexpr std::size_t maxKept = 10;
    const auto old = list.size() - (maxEpisodes - maxKept - 1);
    std::vector<Episode> result;
    Episode digest;
    for (std::size_t i = 0; i < list.size(); ++i) {
        if (i >= old || (result.size() < maxKept && stays(list[i]))) {
            result.push_back(std::move(list[i]));
        } else {
            addToDigest(digest, list[i]);
        }
    }
    const auto after = std::ranges::find_if(result, [&](const Episode& each) {
        return each.kind != Kind::Start && each.from > digest.from;
    });
    result.insert(after, std::move(digest));
    list = std::move(result);
}

} // namespace lightcone::explain::episodes
