#include "engine/real/systems/redis/status.h"

#include "engine/real/systems/redis/launch.h"
#include "engine/real/systems/redis/messages.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace lightcone::real::systems::redis {

namespace {

constexpr std::size_t maxKnownMembers = 256;
constexpr std::uint64_t clusterSlots = 16'384;

/// Adds the member at this address to `status.others`, and returns its id if it is known.
NodeId meet(ParsedStatus& status, std::string_view host, std::string_view port,
            std::string_view role, const MemberResolver& resolve)
{
    const auto number = countIn(port);
    if (number > std::numeric_limits<std::uint16_t>::max() || host.size() > 255) {
        return {};
    }
    const auto address =
        readAddress(Address{std::string(host), static_cast<std::uint16_t>(number)}.text());
    if (!address) {
        return {};
    }
    auto identity = address->text();
    const auto id = resolve(identity);
    if (status.others.size() < maxKnownMembers
        && !std::ranges::contains(status.others, identity, &ReportedMember::identity)) {
        status.others.push_back({std::move(identity), "", std::string(role), *address});
    }
    return id;
}

/// Calls visit(value) for each numbered line, such as "slave0:…" and "slave1:…" for prefix "slave".
template <class Visit>
void forNumberedLines(std::string_view info, std::string_view prefix, Visit visit)
{
    while (!info.empty()) {
        auto line = takeUntil(info, '\n');
        const auto name = takeUntil(line, ':');
        if (name.starts_with(prefix)
            && trace::parsedNumber<std::int64_t>(name.substr(prefix.size()))) {
            visit(takeUntil(line, '\r'));
        }
    }
}

std::vector<std::string> alarmsIn(std::string_view info)
{
    std::vector<std::string> alarms;
    const auto add = [&](bool holds, const char* text) {
        if (holds) {
            alarms.emplace_back(text);
        }
    };
    const auto memory = countIn(infoValue(info, "maxmemory"));
    add(infoValue(info, "loading") == "1", "loading");
    add(infoValue(info, "sentinel_tilt") == "1", "tilt");
    add(infoValue(info, "rdb_last_bgsave_status") == "err", "cannot save");
    add(infoValue(info, "aof_last_write_status") == "err", "cannot append");
    add(memory > 0 && countIn(infoValue(info, "used_memory")) >= memory
            && infoValue(info, "maxmemory_policy") == "noeviction",
        "memory is full");
    return alarms;
}

void readReplica(ParsedStatus& status, std::string_view info, const MemberResolver& resolve)
{
    // In seconds. The cap keeps the value from overflowing a Duration.
    constexpr std::uint64_t longestSilence = 1'000'000'000;
    auto& state = status.state;
    const bool up = infoValue(info, "master_link_status") == "up";
    state.role = infoValue(info, "master_sync_in_progress") == "1" ? Role::Joining : Role::Backup;
    state.link = up ? Link::Up : Link::Down;
    state.primary =
        meet(status, infoValue(info, "master_host"), infoValue(info, "master_port"), "", resolve);
    const auto silence =
        infoValue(info, up ? "master_last_io_seconds_ago" : "master_link_down_since_seconds");
    state.lagTime = std::chrono::seconds(std::min(countIn(silence), longestSilence));
    status.ready = up;
}

bool hasFlag(std::string_view flags, std::string_view flag)
{
    while (!flags.empty()) {
        if (takeUntil(flags, ',') == flag) {
            return true;
        }
    }
    return false;
}

bool hasFlag(const RespValue& instance, std::string_view flag)
{
    return hasFlag(instance.valueOf("flags"), flag);
}

/// Counts the slots in a list such as "0-5460 7000 [7001->-id]". A slot in brackets is being
/// migrated. It is skipped, because its owner also lists it without brackets.
std::uint32_t slotsIn(std::string_view ranges)
{
    std::uint64_t count = 0;
    while (!ranges.empty()) {
        auto range = takeUntil(ranges, ' ');
        const auto first = takeUntil(range, '-');
        const auto last = countIn(range.empty() ? first : range);
        if (trace::parsedNumber<std::int64_t>(first) && countIn(first) <= last
            && last < clusterSlots) {
            count += last + 1 - countIn(first);
        }
    }
    return static_cast<std::uint32_t>(std::min(count, clusterSlots));
}

/// Reads one line of CLUSTER NODES, which has the format "id ip:port@bus,hostname flags primary
/// ping pong epoch link slots…".
void readClusterNode(ParsedStatus& status, std::string_view line, const MemberResolver& resolve)
{
    std::array<std::string_view, 8> parts;
    for (auto& part : parts) {
        part = takeUntil(line, ' ');
    }
    const auto address = takeUntil(parts[1], '@');
    const auto flags = parts[2];
    const auto colon = address.rfind(':');
    if (hasFlag(flags, "myself")) {
        status.state.slots = slotsIn(line);
    } else if (colon != std::string_view::npos && !hasFlag(flags, "handshake")
               && !hasFlag(flags, "noaddr")) {
        const auto id =
            meet(status, address.substr(0, colon), address.substr(colon + 1), "", resolve);
        auto& suspects = status.state.suspects;
        if (id && (hasFlag(flags, "fail") || hasFlag(flags, "fail?"))
            && !std::ranges::contains(suspects, id)) {
            suspects.push_back(id);
        }
    }
}

std::optional<Failover> failoverIn(const RespValue& primary)
{
    const auto step = primary.valueOf("failover-state");
    if (step.empty()) {
        return std::nullopt;
    }
    const bool promoted = step == "reconf_slaves" || step == "update_config";
    return step == "wait_start" ? Failover::Electing
        : promoted              ? Failover::Redirecting
                                : Failover::Promoting;
}

/// Returns true if `own` has not diverged from `other`: both have the same replication history,
/// `own` has no data, or the history of `other` branched off at or after the offset of `own`.
bool staysWith(const State& own, const State& other)
{
    return own.history == other.history || own.offset == 0
        || (own.history == other.formerHistory && own.offset <= other.branchedAt);
}

/// Returns true if both states belong to the same shard, which is always so outside Redis Cluster.
/// States of different shards cannot be compared, not even their epochs.
bool isOfShard(const State& own, const State& other)
{
    return (!own.cluster && !other.cluster) || own.history == other.history
        || own.history == other.formerHistory;
}

} // namespace

ParsedStatus serverStatus(std::string_view info, NodeId self, const MemberResolver& resolve)
{
    ParsedStatus status;
    auto& state = status.state;
    state.alarms = alarmsIn(info);
    state.offset = countIn(infoValue(info, "master_repl_offset"));
    state.history = shortReplicationId(infoValue(info, "master_replid"));
    state.formerHistory = shortReplicationId(infoValue(info, "master_replid2"));
    state.branchedAt =
        std::max<std::uint64_t>(countIn(infoValue(info, "second_repl_offset")), 1) - 1;
    forNumberedLines(info, "db",
                     [&](std::string_view line) { state.keys += countIn(infoPart(line, "keys")); });
    forNumberedLines(info, "slave", [&](std::string_view line) {
        const auto id = meet(status, infoPart(line, "ip"), infoPart(line, "port"), "", resolve);
        if (id && infoPart(line, "state") == "online") {
            state.acknowledged[id] = countIn(infoPart(line, "offset"));
        }
    });
    if (infoValue(info, "role") != "master") {
        readReplica(status, info, resolve);
        return status;
    }
    state.role = Role::Primary;
    if (self) {
        state.members = {self};
        for (const auto& each : state.acknowledged) {
            state.members.push_back(each.first);
        }
    }
    status.ready = infoValue(info, "loading") != "1";
    // Counts are comparable only within a series. A snapshot resets the count, so the snapshot
    // fields are part of the series. So is the history, which changes at a promotion: a replica's
    // count also includes the writes that it replicated.
    if (status.ready) {
        status.changes = {countIn(infoValue(info, "rdb_changes_since_last_save")), state.history};
        for (const auto* name : {"rdb_saves", "rdb_last_save_time", "rdb_bgsave_in_progress"}) {
            status.changes->series.append(" ").append(infoValue(info, name));
        }
    }
    return status;
}

bool isClusterNode(std::string_view info)
{
    return infoValue(info, "cluster_enabled") == "1";
}

void addCluster(ParsedStatus& status, const RespValue& info, const RespValue& nodes,
                const MemberResolver& resolve)
{
    auto& state = status.state;
    const auto valueOf = [&info](std::string_view name) {
        return info.kind == RespValue::Kind::Text ? infoValue(info.text, name) : std::string_view();
    };
    const auto health = valueOf("cluster_state");
    state.cluster = health.empty() ? ClusterHealth::Unknown
        : health == "ok"           ? ClusterHealth::Ok
                                   : ClusterHealth::Down;
    state.epoch = countIn(valueOf("cluster_my_epoch"));
    if (state.cluster == ClusterHealth::Down) {
        state.alarms.emplace_back("cluster is down");
    } else if (state.cluster == ClusterHealth::Ok
               && countIn(valueOf("cluster_slots_ok")) + countIn(valueOf("cluster_slots_pfail"))
                   < clusterSlots) {
        // This case occurs with the setting `cluster-require-full-coverage no`.
        state.alarms.emplace_back("slots are not served");
    }
    auto lines = nodes.kind == RespValue::Kind::Text ? std::string_view(nodes.text) : "";
    while (!lines.empty()) {
        readClusterNode(status, takeUntil(lines, '\n'), resolve);
    }
    std::ranges::sort(state.suspects);
}

std::string groupIn(std::string_view info, const MemberResolver& resolve)
{
    std::optional<std::pair<bool, std::string_view>> first;
    forNumberedLines(info, "master", [&](std::string_view line) {
        const std::pair group(!resolve(infoPart(line, "address")), infoPart(line, "name"));
        first = std::min(first.value_or(group), group);
    });
    return first ? std::string(first->second) : std::string();
}

Bytes sentinelQueries(std::string_view group)
{
    Bytes commands;
    for (const auto* question : {"MASTER", "GET-MASTER-ADDR-BY-NAME", "REPLICAS", "SENTINELS"}) {
        commands += commandOf({"SENTINEL", question, group});
    }
    return commands;
}

ParsedStatus sentinelStatus(std::string_view info, std::span<const RespValue> answers,
                            const MemberResolver& resolve)
{
    ParsedStatus status;
    auto& state = status.state;
    state.role = Role::Monitor;
    state.alarms = alarmsIn(info);
    if (answers.size() != 4) {
        return status;
    }
    // Take the primary from the address that clients are given. During a failover, that address
    // changes before the address in the group's own record.
    const auto& watched = answers[0];
    state.primary = meet(status, answers[1][0].text, answers[1][1].text, "", resolve);
    state.group = clipped(watched.valueOf("name"));
    state.epoch = countIn(watched.valueOf("config-epoch"));
    state.quorum = static_cast<std::uint32_t>(countIn(watched.valueOf("quorum")));
    state.failover = failoverIn(watched);
    state.link = state.failover == Failover::Redirecting ? Link::Up
        : hasFlag(watched, "o_down")                     ? Link::Down
        : hasFlag(watched, "s_down")                     ? Link::Suspect
                                                         : Link::Up;
    status.ready = true;
    const auto add = [&](const RespValue& each, std::string_view role) {
        const auto id = meet(status, each.valueOf("ip"), each.valueOf("port"), role, resolve);
        const bool suspect = hasFlag(each, "s_down");
        if (id && suspect && !std::ranges::contains(state.suspects, id)) {
            state.suspects.push_back(id);
        }
        status.ready = status.ready && !suspect && !hasFlag(each, "disconnected")
            && !each.valueOf("runid").empty();
    };
    add(watched, "");
    for (const auto& replica : answers[2].elements) {
        add(replica, "");
    }
    for (const auto& sentinel : answers[3].elements) {
        add(sentinel, sentinelRole);
    }
    std::ranges::sort(state.suspects);
    return status;
}

void completeFromPeers(State& state, NodeId self, std::span<const std::optional<State>> newest)
{
    if (state.role == Role::Monitor) {
        return;
    }
    const State* source = nullptr; // the primary with the same replication history
    const State* latest = nullptr; // the other primary with the highest epoch
    for (std::uint32_t i = 0; i < newest.size(); ++i) {
        if (!newest[i] || !isOfShard(state, *newest[i])) {
            continue;
        }
        const auto& other = *newest[i];
        const bool isSelf = NodeId(i + 1) == self;
        const bool passesEpoch = other.role == Role::Monitor
            ? other.primary == self && state.role == Role::Primary
            : isSelf || other.history == state.history;
        state.epoch = std::max(state.epoch, passesEpoch ? other.epoch : 0);
        if (!isSelf && other.role == Role::Primary) {
            source = other.history == state.history ? &other : source;
            latest = latest == nullptr || other.epoch > latest->epoch ? &other : latest;
        }
    }
    if (latest != nullptr && latest->epoch > state.epoch) {
        state.strays = !staysWith(state, *latest);
        source = latest;
    }
    if (source != nullptr && !state.strays && state.role != Role::Primary) {
        state.lagBytes = source->offset - std::min(source->offset, state.offset);
    }
    if (state.link == Link::Up && state.lagBytes == 0) {
        state.lagTime = {};
    }
}

} // namespace lightcone::real::systems::redis
