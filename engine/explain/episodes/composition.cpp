#include "engine/explain/episodes/composition.h"

#include "engine/explain/episodes/card_episode_tracker.h"
#include "engine/explain/episodes/degradations.h"
#include "engine/explain/episodes/symptoms.h"
#include "engine/faults/actions/stored_act.h"

#include <algorithm>
#include <charconv>
#include <set>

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

/// Adds an episode for each operator's request that caused a finding and has no episode yet.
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
            auto& request = findings.emplace_back(episodeAt(
                EpisodeKind::Fault, EpisodeType::Request, id, trace[id].at, trace[id].at));
            request.act = id;
            request.verb = act.verb;
            request.parts = {id};
            request.text = std::move(act.request);
        }
    }
}

/// Finds causes for the lost writes that have none. Such a loss takes the cause of a protocol
/// episode that a disk write of the same step has triggered.
void explainLosses(std::vector<Episode>& findings, const trace::Trace& trace)
{
    std::vector<const Episode*> rows;
    for (const auto& each : findings) {
        if (each.kind == EpisodeKind::OfProtocol && each.follows && !each.reasons.empty()) {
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
        const auto row = loss.is(EpisodeType::LostWrite) && !loss.follows
            ? std::ranges::find_if(rows, isOfStep)
            : rows.end();
        if (row != rows.end()) {
            addCause(loss,
                     std::make_shared<const analysis::requests::CauseChain>(
                         (*row)->reasons.front().cause));
        }
    }
}

/// Adds an effect to the list, or merges it into an earlier effect that it repeats.
void addEffect(std::vector<Episode>& effects, Episode effect)
{
    // Nodes that have caught up are not merged with nodes that are still behind.
    const auto same = std::ranges::find_if(effects, [&](const Episode& each) {
        return isRepeatOf(each, effect)
            && (each.kind != EpisodeKind::CatchUp || each.open == effect.open)
            && (!isClientImpact(effect) || each.parts == effect.parts);
    });
    if (same != effects.end()) {
        mergeRepeat(*same, effect);
    } else {
        effects.push_back(std::move(effect));
    }
}

class EpisodeNester
{
public:
    EpisodeNester(std::vector<Episode> findings, const ClusterTracker& cluster)
        : m_cluster(cluster)
    {
        for (auto& each : findings) {
            const bool isParent = isFaultOrRecovery(each) && !each.is(EpisodeType::Earlier)
                && !each.logged && !each.follows;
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
            if (each.is(EpisodeType::CatchUp)) {
                m_catchUps[each.nodes.front()] = {each.to, each.follows};
            }
            m_hasFailures = m_hasFailures || (each.impact.failed > 0 && each.follows);
            doubtAfterReturn(each);
            if (auto* parent = parentOf(each); parent == nullptr) {
                list.push_back(std::move(each));
            } else if (isClientImpact(each)) {
                addToFaults(std::move(each), *parent);
            } else {
                addEffect(parent->consequences, std::move(each));
            }
        }
        if (m_cluster.detectsSilenceLate()) {
            dropRoutineStalls(list);
        }
        nestCosts(list);
        std::ranges::move(m_changes, std::back_inserter(list));
        std::ranges::stable_sort(list, isEarlier);
        list = folded(std::move(list));
        dropTrifles(list);
        digestOldEpisodes(list);
        return list;
    }

private:
    /// Returns the number of faults and recoveries that began at or before `at`.
    [[nodiscard]] std::size_t changesUntil(Instant at) const
    {
        return static_cast<std::size_t>(std::ranges::upper_bound(m_changes, at, {}, &Episode::from)
                                        - m_changes.begin());
    }

    [[nodiscard]] std::string_view meaning(const Episode& episode, std::string_view name) const
    {
        const auto* row = episode.kind == EpisodeKind::OfProtocol
            ? findEpisodeCard(m_cluster.about(), episode.label)
            : nullptr;
        return row != nullptr ? fieldPathOf(*row, name) : std::string_view();
    }

    /// Clears the reasons of an adaptation, such as a view change, that closely follows the
    /// recovery of a real node. Those reasons are what the peers believed while the node was
    /// silent, and they do not explain why the peers take the node back.
    void doubtAfterReturn(Episode& episode) const
    {
        const auto count = m_cluster.detectsSilenceLate() ? changesUntil(episode.from) : 0;
        for (auto i = count; i > 0 && m_changes[i - 1].kind == EpisodeKind::Recovery
             && episode.from - m_changes[i - 1].from < 5s;
             --i) {
            if (!episode.follows && meaning(episode, "is") == "adaptation") {
                episode.reasons.clear();
            }
        }
    }

    /// Returns the fault that hit the former leader around the time of the election, or nullptr.
    /// The fault may be recorded after the election, because a leader can be replaced before the
    /// observer notices its silence. For a real node, the silence counts from the node's last step.
    Episode* faultOfFormer(const Episode& election)
    {
        const bool isPolled = !m_cluster.capabilities().seesCrashes;
        const Duration slack = isPolled ? 5s : m_cluster.detectsSilenceLate() ? 10s : 0s;
        const auto count = changesUntil(election.from + slack);
        for (auto i = count; i > 0 && count - i < changesSearched; --i) {
            auto& change = m_changes[i - 1];
            const bool mayBeEarlier = isPolled || change.from <= election.from
                || (change.type == EpisodeType::Silence
                    && change.evidence.front() < election.event);
            if (change.is(EpisodeType::Crash, EpisodeType::Stop, EpisodeType::DiskFull,
                          EpisodeType::Pause, EpisodeType::Silence, EpisodeType::Partition)
                && mayBeEarlier
                && change.to + (change.is(EpisodeType::Crash) ? 1s : 0s) >= election.from
                && election.from - change.from < 30s
                && std::ranges::contains(change.nodes, election.formerLeader)) {
                return &change;
            }
        }
        return nullptr;
    }

    Episode* recoveryFrom(const Episode& fault)
    {
        for (auto i = changesUntil(fault.to); i > 0 && m_changes[i - 1].from == fault.to; --i) {
            auto& change = m_changes[i - 1];
            if (change.kind == EpisodeKind::Recovery
                && std::ranges::contains(change.faults, fault.id())) {
                return &change;
            }
        }
        return nullptr;
    }

    Episode* parentOf(Episode& episode)
    {
        // An episode from a log has its own reason and quotations, which nesting would lose.
        if (episode.isCondition || episode.logged) {
            return nullptr;
        }
        auto follows = episode.follows;
        if (!episode.nodes.empty() && meaning(episode, "is") == "catchUp") {
            const auto found = m_catchUps.find(episode.nodes.front());
            follows = found != m_catchUps.end() && found->second.first >= episode.from
                ? found->second.second
                : follows;
        }
        if (const auto place = m_changeIndices.find(follows); place != m_changeIndices.end()) {
            auto& fault = m_changes[place->second];
            if (episode.kind == EpisodeKind::Election && m_cluster.detectsSilenceLate()
                && fault.to > fault.from && episode.from > fault.to + 30s) {
                // The fault ended too long ago to explain the election. The steps that would show
                // the true cause are missing from the trace.
                episode.trigger = {};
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
        // If the source cannot show that messages stopped arriving, nest the election under a fault
        // of the former leader.
        const auto& source = m_cluster.capabilities();
        const bool isBlind = !source.seesStart || !m_cluster.requestAnalysis().hasMarks();
        return isBlind && episode.kind == EpisodeKind::Election && episode.formerLeader
                && episode.trigger.kind == Trigger::Kind::Unknown
            ? faultOfFormer(episode)
            : nullptr;
    }

    /// Merges similar acts of the same instant into one entry, such as the restarts of three nodes.
    /// Acts that can be undone individually stay separate.
    void foldSimultaneous()
    {
        std::vector<Episode> result;
        for (std::size_t i = 0; i < m_changes.size(); ++i) {
            auto& each = m_changes[i];
            const auto isSame = [&](const Episode& other) {
                return isRepeatOf(other, each) && other.from == each.from
                    && (other.values == each.values
                        || (!each.is(EpisodeType::Restart, EpisodeType::Resume)
                            && each.verb != faults::actions::Verb::End
                            && other.verb != faults::actions::Verb::End));
            };
            const auto* degradation = findDegradation(each.type);
            const bool mayFold = each.kind == EpisodeKind::Recovery
                ? !each.is(EpisodeType::Heal, EpisodeType::Link, EpisodeType::Condition)
                    && (degradation == nullptr || !degradation->isOfNode)
                : each.type == EpisodeType::Link && !result.empty()
                    && (result.back().count > 1
                        || (i + 1 < m_changes.size() && isSame(m_changes[i + 1])));
            if (!mayFold || result.empty() || !isSame(result.back())) {
                result.push_back(std::move(each));
                continue;
            }
            auto& first = result.back();
            mergeRepeat(first, each);
            analysis::requests::addFaults(first.parts, each.parts);
            first.act = first.kind == EpisodeKind::Fault ? EventId{} : first.act;
        }
        m_changes = std::move(result);
    }

    /// Adds a client impact to the totals of every fault that its requests met, but nests it only
    /// under `parent`.
    void addToFaults(Episode cost, Episode& parent)
    {
        std::vector met{&parent};
        for (const auto id : cost.faults) {
            const auto found = m_changeIndices.find(id);
            if (found != m_changeIndices.end()
                && !std::ranges::contains(met, &m_changes[found->second])) {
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
        addImpact(parent.impact, child.impact);
        addEffect(parent.consequences, std::move(child));
    }

    /// Nests the impacts on single requests that no fault explains. Each goes under the start,
    /// outage or overload during which the requests waited.
    static void nestCosts(std::vector<Episode>& list)
    {
        const auto isHost = [](const Episode& each) {
            return each.is(EpisodeType::Start, EpisodeType::Outage, EpisodeType::Overload);
        };
        const auto hosts = std::stable_partition(list.begin(), list.end(), isHost);
        const auto start = std::find_if(
            list.begin(), hosts, [](const Episode& each) { return each.is(EpisodeType::Start); });
        const auto hostOf = [&](const Episode& cost) -> Episode* {
            const auto next = std::partition_point(
                list.begin(), hosts, [&](const Episode& each) { return each.from <= cost.to; });
            if (start != hosts && cost.to - start->to < 1s && cost.from - start->to < 100ms
                && cost.faults.empty()
                && cost.is(EpisodeType::Slow, EpisodeType::Backlog, EpisodeType::Overload,
                           EpisodeType::Hanging)) {
                return &*start;
            }
            return !isHost(cost) && next != list.begin() && !std::prev(next)->is(EpisodeType::Start)
                    && std::prev(next)->to >= cost.from
                ? &*std::prev(next)
                : nullptr;
        };
        for (auto each = list.rbegin(); each != list.rend(); ++each) {
            if (auto* host = each->kind == EpisodeKind::Outage && !each->is(EpisodeType::Stale)
                    ? hostOf(*each)
                    : nullptr) {
                const auto own = host->impact.latency;
                adopt(*host, *each);
                host->impact.latency = host->is(EpisodeType::Overload) ? own : host->impact.latency;
                each->count = 0;
            }
        }
        std::erase_if(list, [](const Episode& each) { return each.count == 0; });
    }

    /// Merges the repeats of an episode, unless a fault or a recovery lies between them.
    static std::vector<Episode> folded(std::vector<Episode> list)
    {
        std::vector<Episode> result;
        std::map<std::pair<EpisodeKind, std::string>, std::size_t> newest;
        for (std::size_t i = 0; i < list.size(); ++i) {
            auto& each = list[i];
            const auto known = newest.find({each.kind, each.name() + each.label});
            auto* first = known != newest.end() ? &result[known->second] : nullptr;
            if (first != nullptr && !each.is(EpisodeType::Silence, EpisodeType::HeardLate)
                && folds(*first, each, std::span(list).subspan(i + 1))) {
                const auto cost = first->impact;
                for (auto& consequence : each.consequences) {
                    adopt(*first, std::move(consequence));
                }
                first->impact = cost;
                mergeRepeat(*first, each);
                continue;
            }
            if (isFaultOrRecovery(each)) {
                std::erase_if(newest, [](auto& entry) {
                    return entry.first.first != EpisodeKind::BrokenCheck;
                });
            } else {
                newest[{each.kind, each.name() + each.label}] = result.size();
            }
            result.push_back(std::move(each));
        }
        return result;
    }

    /// Returns true if `repeat` may be merged into `first`. Each election has its own cause, so
    /// elections are merged only if three or more follow in quick succession.
    static bool folds(const Episode& first, const Episode& repeat, std::span<const Episode> later)
    {
        const auto follows = [](const Episode& one, const Episode& next) {
            return isRepeatOf(one, next) && next.from - one.to < 3s;
        };
        if (first.isCondition) {
            return first.open == repeat.open && first.values == repeat.values;
        }
        if (first.is(EpisodeType::Condition)
            || (first.logged && first.type != EpisodeType::Elected)) {
            return false;
        }
        if (first.type != EpisodeType::Elected && first.type != EpisodeType::Failover) {
            return first.kind != EpisodeKind::Election || repeat.from - first.to < 10s;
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

    /// Removes the episodes that are routine unless they repeat, such as a single slow request.
    void dropTrifles(std::vector<Episode>& list) const
    {
        // The threshold grows with the baseline latency, because one ordinary conflict between
        // distant regions can take a second.
        const auto striking = std::max<Duration>(
            1s,
            m_cluster.about().regions.empty() ? 0s
                                              : 4 * m_cluster.requestAnalysis().baselineLatency());
        std::erase_if(list, [&](const Episode& each) {
            const auto longest =
                each.is(EpisodeType::Hanging) ? each.to - each.from : each.impact.latency;
            std::uint64_t minimum =
                each.is(EpisodeType::Slow, EpisodeType::Hanging) && longest < striking ? 10 : 1;
            const auto times = meaning(each, "times");
            std::from_chars(times.data(), times.data() + times.size(), minimum);
            return each.count < minimum && each.consequences.empty() && each.faults.empty()
                && !(m_hasFailures && each.impact.failed > 0);
        });
    }

    const ClusterTracker& m_cluster;
    std::vector<Episode> m_changes;
    std::vector<Episode> m_others;
    /// Maps a fault id to an index into m_changes.
    std::map<EventId, std::size_t> m_changeIndices;
    /// For each node: the end of its latest catch-up, and the recovery that started that catch-up.
    std::map<NodeId, std::pair<Instant, EventId>> m_catchUps;
    /// True if a fault has made requests fail. All failures are then listed, so that their numbers
    /// add up to the total.
    bool m_hasFailures = false;
};

} // namespace

void joinKilledProcesses(std::vector<Episode>& findings,
                         const analysis::requests::RequestAnalysis& facts)
{
    if (!std::ranges::contains(findings, EpisodeType::Close, &Episode::type)) {
        return;
    }
    const auto list = facts.faultList();
    std::set<EventId> joined;
    for (auto& each : findings) {
        const auto* crash = each.is(EpisodeType::Crash) ? list->findOccurrence(each.act) : nullptr;
        for (const auto act : crash != nullptr ? crash->joinedActs : std::vector<EventId>()) {
            if (faults::actions::actOf(facts.trace().about(), facts.trace()[act]).verb
                == faults::actions::Verb::Close) {
                analysis::requests::addFaults(each.parts, {act});
                each.isKilled = true;
                joined.insert(act);
            }
        }
    }
    std::erase_if(findings, [&](const Episode& each) {
        return each.is(EpisodeType::Close) && joined.contains(each.act);
    });
}

void completeFindings(std::vector<Episode>& findings,
                      const analysis::requests::RequestAnalysis& facts)
{
    const auto& trace = facts.trace();
    joinKilledProcesses(findings, facts);
    explainLosses(findings, trace);
    addRequests(findings, trace);
    std::ranges::stable_sort(findings, isEarlier);
}

std::vector<Episode> nestFindings(std::vector<Episode> findings, const ClusterTracker& cluster)
{
    return EpisodeNester(std::move(findings), cluster).compose();
}

void digestOldEpisodes(std::vector<Episode>& list)
{
    if (list.size() <= maxEpisodes) {
        return;
    }
    // Keep the start, violations, lost writes and open episodes out of the digest.
    const auto stays = [](const Episode& each) {
        const auto isLoss = [](const Episode& part) { return part.kind == EpisodeKind::LostWrite; };
        return each.type != EpisodeType::Earlier
            && (each.kind == EpisodeKind::Start || each.kind == EpisodeKind::BrokenCheck
                || each.open || isLoss(each) || std::ranges::any_of(each.consequences, isLoss));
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
        return each.kind != EpisodeKind::Start && each.from > digest.from;
    });
    result.insert(after, std::move(digest));
    list = std::move(result);
}

} // namespace lightcone::explain::episodes
