#include "engine/episodes/composition.h"

#include "engine/acts/stored_act.h"
#include "engine/episodes/card_rows.h"
#include "engine/episodes/faults.h"
#include "engine/episodes/sharing.h"
#include "engine/episodes/symptoms.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <charconv>

namespace lightcone::episodes {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t mostEpisodes = 40;
constexpr std::size_t changesSearched = 64;

/// A fault is said to have changed nothing only after it was observed for this long.
constexpr Duration leastObservation = 400ms;

/// Whether any of some stretches of time touches another one.
class Stretches
{
public:
    /// In the order of their beginnings.
    void add(const Episode& episode)
    {
        m_all.emplace_back(episode.from,
                           m_all.empty() ? episode.to : std::max(m_all.back().second, episode.to));
    }

    [[nodiscard]] bool touch(Instant from, Instant to) const
    {
        const auto after =
            std::ranges::upper_bound(m_all, to, {}, [](auto each) { return each.first; });
        return after != m_all.begin() && std::prev(after)->second >= from;
    }

private:
    std::vector<std::pair<Instant, Instant>> m_all; ///< with the latest end so far
};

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
        if (auto act = acts::actOf(trace.about(), trace[id]); act.verb == acts::Verb::Request) {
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
            blame(loss, std::make_shared<const analysis::Cause>((*row)->reasons.front().cause));
        }
    }
}

class Composer
{
public:
    Composer(std::vector<Episode> findings, const Cluster& cluster, const ServiceTracker& service,
             Instant now)
        : m_cluster(cluster)
        , m_service(service)
        , m_now(now)
    {
        explainLosses(findings, cluster.trace());
        addRequests(findings, cluster.trace());
        std::ranges::stable_sort(findings, isEarlier);
        alignWithOutages(findings, cluster);
        for (auto& each : findings) {
            const bool isParent =
                isChange(each) && !each.is(Type::Earlier) && !each.logged && !each.follows;
            for (const auto part : isParent ? each.parts : analysis::Faults{}) {
                m_places.emplace(part, m_changes.size());
            }
            (isParent ? m_changes : m_others).push_back(std::move(each));
        }
    }

    std::vector<Episode> compose() &&
    {
        std::vector<Episode> list;
        for (auto& each : m_others) {
            note(each);
            doubtAfterReturn(each);
            if (auto* parent = parentOf(each)) {
                shareOut(each, *parent, m_changes, m_places);
                adopt(*parent, std::move(each));
            } else {
                list.push_back(std::move(each));
            }
        }
        for (std::size_t i = 0; i < m_changes.size(); ++i) {
            if (m_changes[i].kind == Kind::Fault) {
                judge(i);
            }
        }
        if (m_cluster.seesSilenceLate()) {
            std::erase_if(list, isHiccup);
        }
        nestCosts(list);
        foldSimultaneous();
        std::ranges::move(m_changes, std::back_inserter(list));
        std::ranges::stable_sort(list, isEarlier);
        list = folded(std::move(list));
        dropTrifles(list);
        shorten(list);
        noteStrayCosts(list);
        std::ranges::for_each(list, [this](Episode& each) { sumUpParts(each); });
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

    /// The steps of a real node that was not heard arrive at once, so their times say nothing. And
    /// what was believed of it is not why the others take it back.
    void doubtAfterReturn(Episode& episode) const
    {
        const auto count = m_cluster.seesSilenceLate() ? changesUntil(episode.from) : 0;
        for (auto i = count; i > 0 && m_changes[i - 1].kind == Kind::Recovery
             && episode.from - m_changes[i - 1].from < 5s;
             --i) {
            if (episode.is(Type::Unwon) && m_changes[i - 1].is(Type::Answer)) {
                episode.isBound = true;
            } else if (!episode.follows && meaning(episode, "is") == "adaptation") {
                episode.reasons.clear();
            }
        }
    }

    /// Keeps what speaks against a calm, wherever it is told.
    void note(const Episode& episode)
    {
        if (isCost(episode) || episode.kind == Kind::BrokenCheck) {
            m_costs.add(episode);
            if (episode.faults.empty()) {
                m_unexplained.add(episode);
            }
            if (episode.is(Type::Outage, Type::Hanging)
                && episode.to - episode.from > leastObservation) {
                m_outages.add(episode);
            }
            m_named.insert(episode.faults.begin(), episode.faults.end());
        } else if (episode.is(Type::Elected, Type::Failover)) {
            m_elections.add(episode);
        } else if (episode.is(Type::CatchUp)) {
            m_catchUps[episode.nodes.front()] = {episode.to, episode.follows};
        }
        if (episode.is(Type::Outage) && m_relief != nullptr
            && episode.to - episode.from > leastObservation
            && episode.from < m_relief->from + m_relief->servedAfter.value_or(0s)
                    + (episode.follows < m_relief->id() ? 500ms : 100ms)) {
            m_relief->servedAfter.reset(); // a few answers are no service
        }
        m_hasFailures = m_hasFailures || (episode.cost.failed > 0 && episode.follows);
        if (episode.is(Type::Outage) && episode.evidence.size() > 1) {
            noteRelief(episode);
        }
    }

    /// The outage has ended with a success. Finds the last recovery from one of its faults.
    void noteRelief(const Episode& outage)
    {
        for (auto i = changesUntil(outage.to - 1ns);
             i > 0 && m_changes[i - 1].from > outage.from + 100ms; --i) {
            auto& change = m_changes[i - 1];
            if (change.kind == Kind::Recovery
                && std::ranges::find_first_of(change.faults, outage.faults)
                    != change.faults.end()) {
                change.servedAfter = outage.to - change.from;
                m_relief = &change;
                return;
            }
        }
    }

    /// The delay of a fault, and of those of its type that began with it.
    [[nodiscard]] Duration delayAround(const Episode& fault) const
    {
        Duration delay{};
        const auto first = changesUntil(fault.from - 100ms);
        for (auto i = first;
             i < std::min(changesUntil(fault.from + 100ms), first + changesSearched); ++i) {
            delay += isRepeatOf(m_changes[i], fault) ? m_service.delayOf(m_changes[i])
                                                     : Duration::zero();
        }
        return delay;
    }

    /// Whether another fault has just taken the work from its nodes. Then a calm says little.
    [[nodiscard]] bool isMasked(std::size_t place) const
    {
        const auto& fault = m_changes[place];
        const auto displaces = [&](const Episode& each) {
            return each.is(Type::Elected, Type::Failover)
                ? fault.nodes.empty() || std::ranges::count(fault.nodes, each.former) > 0
                : each.kind == Kind::OfProtocol && each.cost.failed == 0 && each.from <= fault.to;
        };
        const auto earlier =
            std::span(m_changes).first(place).last(std::min(place, changesSearched));
        return std::ranges::any_of(earlier, [&](const Episode& other) {
            return other.to + 1s >= fault.from
                && std::ranges::any_of(other.consequences, displaces);
        });
    }

    /// Says what is known of the whole time in which a fault acts. One of a single moment is
    /// followed until the next change.
    void judge(std::size_t place)
    {
        auto& fault = m_changes[place];
        const auto next = changesUntil(fault.from);
        const auto end = fault.to > fault.from ? fault.to
            : next < m_changes.size()          ? m_changes[next].from
                                               : m_now;
        const auto period = m_service.period(fault.from, end);
        const auto count = static_cast<std::int64_t>(period.answered);
        const auto usual = count >= 3 ? m_service.usualBefore(fault, end) : Duration::zero();
        const auto excess = period.total - usual * count;
        const auto notable = std::max<Duration>(2ms, usual / (count >= 20 ? 3 : 1)) * count;
        const bool isSlower = usual > Duration::zero() && excess >= notable;
        const auto delay = m_service.delayOf(fault);
        const bool hasStopped =
            std::ranges::count(fault.consequences, Type::DiskFull, &Episode::type) > 0;
        if (isSlower && isDisturbance(fault) && !hasStopped && !hasJointCosts(fault)
            && delay >= excess / 8 && delayAround(fault) >= excess / 3 * 2) {
            auto slower = episodeAt(Kind::Outage, Type::Slower, fault.event, fault.from, end);
            slower.open = fault.open;
            slower.follows = fault.id();
            slower.faults = {fault.id()};
            slower.cost = {.latency = period.total / count, .usualLatency = usual};
            adopt(fault, std::move(slower));
        } else if (const auto slow = static_cast<std::int64_t>(fault.cost.slow);
                   isDisturbance(fault) && slow > 0 && failuresIn(fault.cost) == 0
                   && fault.sharedWith.empty() && delay > 2 * slow * fault.cost.latency) {
            // Most requests that it delayed stayed just below the limit of slow ones.
            fault.values.emplace_back("lostTime", trace::roundedText(delay, {}));
        }
        if (std::ranges::any_of(fault.consequences, isCost)) {
            return;
        }
        const auto& source = m_cluster.source();
        if (m_named.contains(fault.id())) {
            fault.calm = Calm::Shared;
        } else if (end - fault.from < leastObservation * (source.seesEachState ? 1 : 10)
                   || !source.seesTimes || fault.is(Type::Request, Type::Condition)
                   || isMasked(place)) {
            fault.calm = Calm::Unknown;
        } else if (isSlower || m_unexplained.touch(end, end + 1s)
                   || (delay > 20ms && delay > period.total / 4)
                   || m_costs.touch(fault.from, end + analysis::Availability::leastPatience)) {
            // While clients hang, they send nothing that it could hit.
            const bool isIdle = fault.is(Type::Cut, Type::Partition) && source.seesStart
                && source.seesCauses && m_cluster.facts().mishaps().hitsOf(fault.id()) == 0
                && !m_outages.touch(fault.from, end);
            fault.calm = isIdle && fault.healed.empty() ? Calm::NoMessage : Calm::Unknown;
        } else if (count > 0) {
            // Real nodes show no client that waits for a node that is down or paused.
            const bool hidesClients =
                !source.seesStart && !isDisturbance(fault) && !fault.is(Type::Cut, Type::Partition);
            // A workload's answers may be as fast as before, but stale.
            const bool isAsBefore =
                !hidesClients && !source.hasWorkload && usual > Duration::zero();
            fault.calm = hidesClients && m_elections.touch(fault.from, end) ? Calm::Unknown
                : isAsBefore                                                ? Calm::Unnoticed
                                                                            : Calm::Served;
        } else if (fault.consequences.empty() && !m_elections.touch(fault.from, end)) {
            fault.calm = calmWithoutAnswers(fault, period.wanted);
        }
        if (fault.calm == Calm::Unknown && source.seesStart && m_cluster.facts().hasMarks()
            && !fault.is(Type::Request) && m_now - fault.from >= leastObservation
            && (period.wanted > 0 || m_costs.touch(fault.from, end))) {
            fault.calm = Calm::Untraced;
        }
        if ((fault.calm == Calm::Untraced || (fault.calm == Calm::Unknown && !fault.open))
            && delay >= 1ms && !m_costs.touch(fault.from, end) && source.seesStart) {
            fault.values.emplace_back("lostTime", trace::roundedText(delay, {}));
        }
    }

    /// A fault to which nothing was traced may have caused the costs that stand alone.
    static void noteStrayCosts(std::vector<Episode>& list)
    {
        for (auto& fault : list) {
            const auto isStray = [&](const Episode& each) {
                return (isCost(each) || each.kind == Kind::BrokenCheck) && each.to >= fault.from
                    && each.from <= fault.to + 1s;
            };
            if (fault.calm == Calm::Untraced && std::ranges::any_of(list, isStray)) {
                fault.values.emplace_back("costs", "stray");
            }
        }
    }

    [[nodiscard]] Calm calmWithoutAnswers(const Episode& fault, std::uint64_t wanted) const
    {
        const auto& source = m_cluster.source();
        if (source.seesRequests) {
            return wanted == 0 && !source.readsLines && !fault.is(Type::Silence) ? Calm::NoRequests
                                                                                 : Calm::Unknown;
        }
        const bool isSpared =
            !m_cluster.hasShards && std::ranges::count(fault.nodes, m_cluster.leader) == 0;
        return m_cluster.leader && isSpared ? Calm::SameLeader : Calm::Unknown;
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
        if (const auto place = m_places.find(follows); place != m_places.end()) {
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
                ? !each.is(Type::Heal, Type::Link, Type::Clock, Type::Disk, Type::Condition)
                : each.type == Type::Link && !result.empty()
                    && (result.back().count > 1
                        || (i + 1 < m_changes.size() && isSame(m_changes[i + 1])));
            if (!mayFold || result.empty() || !isSame(result.back())) {
                result.push_back(std::move(each));
                continue;
            }
            auto& first = result.back();
            for (auto& consequence : each.consequences) {
                adopt(first, std::move(consequence));
            }
            if (first.sharedWith.empty()) { // otherwise both may have the same requests
                first.sharedWith = std::move(each.sharedWith);
            }
            each.cost = {};
            fold(first, each);
            first.act = first.kind == Kind::Fault ? EventId{} : first.act;
            first.calm = first.calm == each.calm ? each.calm : Calm::Unknown;
            first.servedAfter = each.servedAfter ? each.servedAfter : first.servedAfter;
        }
        m_changes = std::move(result);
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

    /// Of the clients that a fault has hit, while it lasted.
    [[nodiscard]] Duration longestOutageOf(const Episode& fault) const
    {
        Duration longest{};
        if (fault.clients.empty()) {
            return longest;
        }
        const auto isHit = [&](const analysis::Request& request) {
            return request.wanted < fault.to + 10s && request.wanted > fault.from - 1s
                && std::ranges::binary_search(fault.clients, request.id.client);
        };
        for (const auto& outage : m_cluster.facts().requests().outages(m_now, isHit)) {
            longest = outage.to > fault.from && outage.from < fault.to
                ? std::max(longest, outage.to - outage.from)
                : longest;
        }
        return longest;
    }

    /// Which clients and keys its costs have hit. All clients are not worth a word.
    void sumUpParts(Episode& episode) const
    {
        Episode all;
        auto hangsSince = m_now;
        for (auto& each : episode.sharedWith) {
            each.keys.clear(); // they are those of the main cause
            fold(all, each);
            each.clients.clear();
        }
        for (auto& each : episode.consequences) {
            if (isCost(each) && !each.is(Type::Slower)) {
                fold(all, each);
            }
            hangsSince = each.is(Type::Hanging) ? each.from : hangsSince;
            each.clients.clear();
        }
        // Which clients of a large pool happened to take the requests is chance.
        const bool isPool = m_service.hasOpenLoad() && m_cluster.about().clients.size() > 8;
        const bool isFew = !isPool && all.clients.size() < m_service.clients()
            && all.cost.unserved == Duration::zero()
            && (all.cost.latency >= 1s || all.cost.unanswered > 0 || m_now - hangsSince >= 1s);
        episode.clients.clear();
        if (episode.kind == Kind::Fault && !episode.is(Type::Earlier)) {
            episode.clients = isFew ? all.clients : std::vector<NodeId>();
            episode.ofClients = episode.clients.empty() ? 0 : m_service.clients();
            episode.unservedClients = longestOutageOf(episode);
            episode.keys = all.keys;
            episode.ofKeys = all.keys.empty() ? 0 : m_service.keys();
            episode.isBound = all.isBound;
        }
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
            if (first != nullptr && folds(*first, each, std::span(list).subspan(i + 1))) {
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
            1s, m_cluster.about().regions.empty() ? 0s : 4 * m_cluster.facts().usualLatency());
        std::erase_if(list, [&](const Episode& each) {
            const auto longest = each.is(Type::Hanging) ? each.to - each.from : each.cost.latency;
            std::uint64_t least = each.is(Type::Slow, Type::Hanging) && longest < striking ? 10 : 1;
            const auto times = meaning(each, "times");
            std::from_chars(times.data(), times.data() + times.size(), least);
            return each.count < least && each.consequences.empty() && each.faults.empty()
                && !(m_hasFailures && each.cost.failed > 0);
        });
    }

    const Cluster& m_cluster;
    const ServiceTracker& m_service;
    Instant m_now;
    std::vector<Episode> m_changes;
    std::vector<Episode> m_others;
    std::map<EventId, std::size_t> m_places; ///< in m_changes
    std::set<EventId> m_named; ///< the causes of costs
    std::map<NodeId, std::pair<Instant, EventId>>
        m_catchUps; ///< the newest: its end and its recovery
    Episode* m_relief = nullptr; ///< the newest recovery that has ended an outage
    bool m_hasFailures = false; ///< under a fault; then all are told, so that they add up
    Stretches m_costs;
    Stretches m_unexplained; ///< any fault shortly before may have caused these
    Stretches m_outages;
    Stretches m_elections;
};

} // namespace

std::vector<Episode> composed(std::vector<Episode> findings, const Cluster& cluster,
                              const ServiceTracker& service, Instant now)
{
    return Composer(std::move(findings), cluster, service, now).compose();
}

void shorten(std::vector<Episode>& list)
{
    if (list.size() <= mostEpisodes) {
        return;
    }
    // The start, broken checks, lost writes and the faults that still last stay in sight.
    const auto stays = [](const Episode& each) {
        const auto isLoss = [](const Episode& part) { return part.kind == Kind::LostWrite; };
        return each.type != Type::Earlier
            && (each.kind == Kind::Start || each.kind == Kind::BrokenCheck || each.open
                || isLoss(each) || std::ranges::any_of(each.consequences, isLoss));
    };
    constexpr std::size_t mostKept = 10;
    const auto old = list.size() - (mostEpisodes - mostKept - 1);
    std::vector<Episode> result;
    Episode digest;
    for (std::size_t i = 0; i < list.size(); ++i) {
        if (i >= old || (result.size() < mostKept && stays(list[i]))) {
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

} // namespace lightcone::episodes
