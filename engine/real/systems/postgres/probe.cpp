#include "engine/real/systems/postgres/probe.h"

#include "engine/describe/described.h"
#include "engine/real/systems/postgres/keywords.h"
#include "engine/real/systems/postgres/sql_connection.h"
#include "engine/real/systems/postgres/statements.h"
#include "engine/real/systems/postgres/status_query.h"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

constexpr std::string_view replicaSql = R"(SELECT key, left(value, 64) FROM public.kv LIMIT 257;
SELECT id, writes FROM public.sessions WHERE NOT pg_is_in_recovery();
SELECT is_called, substring(current_setting('primary_conninfo') FROM 'port=(\d+)'),
  CASE WHEN NOT pg_is_in_recovery() THEN pg_read_file(
    'pg_wal/' || left(pg_walfile_name(pg_current_wal_lsn()), 8) || '.history', 0, 1000000, true) END
  FROM public.outside_writes)";

// A row's xmax identifies the open transaction that has locked the row. The last statement lists
// the transfers that were not visible in the previous poll's snapshot.
constexpr std::string_view shardSql = R"(SELECT backend_xid, wait_event_type = 'Lock', query
  FROM pg_stat_activity WHERE xact_start IS NOT NULL AND query LIKE '/* T%';
SELECT name, balance, xmax FROM public.accounts ORDER BY name LIMIT 257;
SELECT (SELECT is_called FROM public.outside_writes), pg_current_snapshot(), sum(balance), count(*),
  (SELECT string_agg(number::text, ' ') FROM public.ledger WHERE xid >= pg_snapshot_xmin({0})
     AND NOT pg_visible_in_snapshot(xid, {0}))
  FROM public.accounts)";

constexpr std::size_t maxStoredKeys = 256;

/// Returns how many bytes `own` lags behind `ahead`. Returns 0 if `own` is 0, which means unknown.
std::uint64_t distanceBehind(std::uint64_t own, std::uint64_t ahead)
{
    return own != 0 && ahead > own ? ahead - own : 0;
}

/// Returns true for a lasting replication stream. Tools such as pg_basebackup and the initial table
/// copies of a subscription are excluded, because their connections are temporary.
bool isStream(std::string_view name, std::string_view state)
{
    // The name of a table copy contains "_OID_sync_OID", where an OID has at least five digits.
    constexpr std::size_t digits = 5;
    const auto sync = name.rfind("_sync_");
    const bool isCopy = sync != std::string_view::npos && sync >= digits
        && name.find_first_not_of("0123456789", sync - digits) == sync;
    const bool isTool = name.starts_with("pg_basebackup") || name.starts_with("pg_rec") || isCopy;
    return !isTool && (state == "streaming" || state == "catchup");
}

std::ptrdiff_t streamsOf(const State& state)
{
    return std::ranges::count_if(
        state.standbys, [](const auto& each) { return isStream(each.first, each.second.state); });
}

/// Returns the member that publishes to this subscription slot. The slot's name is the only link
/// between them, so the result is empty unless exactly one member has such a slot.
NodeId publisherOf(const std::string& slot, const State& own,
                   std::span<const describe::Value> newest)
{
    std::vector<NodeId> found;
    for (std::uint32_t i = 0; i < newest.size(); ++i) {
        auto other = newest[i].exists() ? describe::fromValue<State>(newest[i]).value() : State();
        if (other.slots[slot].active && other.slots[slot].logical
            && (own.database.empty() || other.database != own.database || other.role != own.role)) {
            found.emplace_back(i + 1);
        }
    }
    return found.size() == 1 ? found.front() : NodeId{};
}

std::optional<Store> storeIn(const SqlRows& rows)
{
    if (rows.size() > maxStoredKeys) {
        return std::nullopt;
    }
    Store store;
    for (const auto& row : rows) {
        store[RowReader(row).text(0)] = RowReader(row).text(1);
    }
    return store;
}

class ServerProbe final : public Probe
{
public:
    ServerProbe(IoLoop& loop, const ConnectionConfig& contact, MemberResolver resolve,
                ProbeTarget probed)
        : m_loop(loop)
        , m_address(contact.address)
        , m_connection(loop, contact)
        , m_resolve(std::move(resolve))
        , m_probed(probed)
    {
    }

    void poll(Duration timeout, std::function<void(Result<MemberStatus>)> done) override
    {
        if (!m_denied.empty() && m_loop.now() - m_rightsAt > std::chrono::seconds(10)) {
            askRights(timeout, std::move(done));
        } else {
            askStatus(timeout, std::move(done), m_probed == ProbeTarget::Foreign);
        }
    }

private:
    using Done = std::function<void(Result<MemberStatus>)>;
    using Level = trace::Symptom::Level;
    enum Table : std::uint8_t {
        Status,
        Standbys,
        Slots,
        Subscriptions,
        PreparedOnes,
        First,
        Second,
        Third
    };

    [[nodiscard]] Duration timeUntil(Instant end) const
    {
        return std::max<Duration>(end - m_loop.now(), std::chrono::milliseconds(1));
    }

    void askRights(Duration timeout, Done done)
    {
        m_rightsAt = m_loop.now();
        m_connection.execute(
            deniedSql(), timeout,
            [this, end = m_rightsAt + timeout, done = std::move(done)](const SqlResult& answer) {
                if (answer.results.size() != 1) {
                    done(readingOf(answer));
                    return;
                }
                m_denied = deniedIn(answer.results.front());
                askStatus(timeUntil(end), done, false);
            });
    }

    void askStatus(Duration timeout, Done done, bool mayAskRights)
    {
        // The checker needs all prepared transactions of a shard.
        auto sql = statusSql(m_denied, m_probed == ProbeTarget::Shard);
        if (m_probed == ProbeTarget::Replica) {
            sql += replicaSql;
        } else if (m_probed == ProbeTarget::Shard) {
            sql += fmt::format(shardSql, literalOf(m_snapshot));
        }
        // Opening a session takes far longer than a poll. On a busy machine, the normal timeout
        // would close every new session before its first response.
        if (!m_connection.isOpen() && m_probed != ProbeTarget::Foreign) {
            timeout *= 10;
        }
        m_connection.execute(std::move(sql), timeout,
                             [this, mayAskRights, end = m_loop.now() + timeout,
                              done = std::move(done)](const SqlResult& answer) {
                                 constexpr std::string_view insufficientPrivilege = "42501";
                                 if (mayAskRights && answer.code == insufficientPrivilege) {
                                     askRights(timeUntil(end), done);
                                 } else {
                                     done(readingOf(answer));
                                 }
                             });
    }

    Result<MemberStatus> readingOf(const SqlResult& answer)
    {
        const auto& tables = answer.results;
        const bool isOurs = m_probed != ProbeTarget::Foreign;
        if (!answer.error.empty()) {
            return fail(answer.code.empty()
                            ? answer.error
                            : m_address.text() + " refuses a query: " + answer.error);
        }
        if (tables.size() != First + (isOurs ? 3U : 0U) || tables[Status].empty()
            || (isOurs && tables[Third].empty())) {
            return fail(m_address.text() + " does not answer as PostgreSQL does");
        }
        const RowReader status(tables[Status].front());
        State state;
        MemberStatus memberStatus{
            .state = {},
            .self = {m_address.text(), status.text(1), "", m_address},
            .instance = status.raw(3).empty() ? "" : status.text(2) + " " + status.text(3),
            .listsMembers = false,
            .alias = m_connection.peer()};
        readStatus(status, state, memberStatus);
        readStandbys(tables[Standbys], status.text(1), state);
        readSlots(tables[Slots], state);
        readPrepared(tables[PreparedOnes], state);
        if (isOurs) {
            memberStatus.changes = {RowReader(tables[Third].front()).isTrue(0) ? 1U : 0U, "kv",
                                    true};
            m_probed == ProbeTarget::Shard ? readShard(tables, state, memberStatus)
                                           : readReplica(tables, state, memberStatus);
        } else {
            readSubscriptions(tables[Subscriptions], state, memberStatus);
            findSymptoms(status, state, memberStatus);
            if (status.isTrue(12) && mayRead(m_denied, "pg_stat_replication")) {
                findLostStandbys(tables[Standbys], status, memberStatus);
            }
        }
        memberStatus.ready = state.link != Link::Down;
        memberStatus.state = describe::toValue(state);
        return memberStatus;
    }

    void readStatus(const RowReader& status, State& state, MemberStatus& memberStatus)
    {
        state.role = status.isTrue(0) ? Role::Backup : Role::Primary;
        state.database = status.text(2);
        state.offset = status.position(4);
        state.epoch = status.count(5);
        state.waiting = status.count(11);
        state.inDoubt = status.count(13);
        if (!status.isTrue(12)) {
            state.alarms.emplace_back("the role lacks pg_monitor");
        }
        if (state.role == Role::Primary) {
            m_sender = {};
            return;
        }
        state.received = std::max(status.position(6), state.offset);
        state.lagBytes =
            distanceBehind(state.offset, std::max(state.received, status.position(10)));
        if (status.isTrue(12) && mayRead(m_denied, "pg_stat_wal_receiver")) {
            state.link = status.raw(7) == "streaming" ? Link::Up : Link::Down;
        }
        if (!status.raw(8).empty()) {
            m_sender = {status.text(8), static_cast<std::uint16_t>(status.count(9))};
        }
        if (m_sender.port != 0) {
            const bool isReachable = mayReuseLogin(m_connection.contact(), m_sender);
            memberStatus.others.push_back(
                {m_sender.text(), "", "", isReachable ? m_sender : Address()});
            state.primary = m_resolve(m_sender.text());
        }
    }

    /// Reads the primary's list of standbys. The list has no address at which a standby can be
    /// reached, so only the standbys that Lightcone started can be mapped to members.
    void readStandbys(const SqlRows& rows, const std::string& ownName, State& state) const
    {
        const bool namesMembers = m_probed == ProbeTarget::Replica && state.role == Role::Primary;
        if (namesMembers) {
            state.members = {m_resolve(ownName)};
        }
        for (const auto& row : rows) {
            const RowReader cells(row);
            auto name = cells.text(0);
            for (int count = 2; state.standbys.contains(name); ++count) {
                name = fmt::format("{} {}", cells.text(0), count);
            }
            const auto lag = distanceBehind(cells.position(4), state.offset);
            state.standbys[name] = {cells.text(1), cells.text(2), cells.position(3), lag,
                                    lag > 0 ? cells.millis(5) : Duration()};
            state.standbyLag = std::max(state.standbyLag, lag);
            if (const auto member = namesMembers ? m_resolve(name) : NodeId{};
                member && cells.raw(1) != "backup") {
                state.members.push_back(member);
            }
        }
    }

    static void readSlots(const SqlRows& rows, State& state)
    {
        for (const auto& row : rows) {
            const RowReader cells(row);
            const auto from = cells.position(2);
            const auto& slot =
                state.slots[cells.text(0)] = {cells.isTrue(1), distanceBehind(from, state.offset),
                                              cells.text(3), cells.isTrue(4)};
            state.slotBytes = std::max(state.slotBytes, slot.retainedBytes);
            // A standby may hold copies of the primary's slots, which PostgreSQL or Patroni
            // advances. Such a copy is normally inactive, so it raises no alarm.
            constexpr std::uint64_t maxOfCopy = 64 << 20;
            const bool isCopy =
                state.role == Role::Backup && (cells.isTrue(5) || slot.retainedBytes < maxOfCopy);
            if (slot.walStatus == "lost" || (!slot.active && from != 0 && !isCopy)) {
                state.alarms.push_back(fmt::format("slot {} is {}", cells.text(0),
                                                   slot.walStatus == "lost" ? "lost" : "inactive"));
            }
        }
    }

    /// Reads the logical subscriptions. A subscriber has its own WAL, whose positions cannot be
    /// compared with those of other members.
    void readSubscriptions(const SqlRows& rows, State& state, MemberStatus& status)
    {
        const auto logical = std::ranges::count_if(state.slots, [](const auto& each) {
            return each.second.logical && each.second.active;
        });
        m_isPhysical = m_isPhysical || state.role == Role::Backup || streamsOf(state) > logical;
        if (state.role == Role::Backup) {
            return;
        }
        for (const auto& row : rows) {
            const RowReader cells(row);
            if (cells.isTrue(3)) {
                state.subscribed.push_back(cells.text(1));
            } else {
                status.symptoms.push_back(
                    {"noStream", "", cells.text(0),
                     fmt::format("subscription {} {}", cells.text(0),
                                 cells.isTrue(2) ? "does not stream" : "is disabled"),
                     cells.isTrue(2) ? Level::Alarm : Level::Warning});
            }
        }
        if (!rows.empty() && !m_isPhysical) {
            state.role = Role::Subscriber;
            state.link = state.subscribed.empty() ? Link::Down : Link::Up;
            state.epoch = state.offset = 0;
        }
    }

    void findSymptoms(const RowReader& status, const State& state, MemberStatus& memberStatus) const
    {
        auto& found = memberStatus.symptoms;
        for (const auto& alarm : state.alarms) {
            found.push_back({"alarm", "", alarm, alarm});
        }
        if (state.role == Role::Backup && state.link == Link::Down) {
            // A standby without primary_conninfo may be meant to read an archive, so only warn.
            found.push_back({"noStream", "", "", "it streams from no server",
                             status.isTrue(15) ? Level::Warning : Level::Alarm});
        }
        if (state.doubtTime >= std::chrono::seconds(10)) {
            found.push_back(
                {"inDoubt", "", "", "a transaction has been prepared for more than 10 s"});
        }
        for (const auto& name : m_denied) {
            found.push_back({"denied", "", name, "the role may not use " + name, Level::Unwatched});
        }
    }

    /// Reports the standbys that have disconnected. Several standbys can share a name, so the
    /// connections are counted per name.
    void findLostStandbys(const SqlRows& rows, const RowReader& status, MemberStatus& memberStatus)
    {
        constexpr std::size_t maxNames = 64;
        if (std::exchange(m_wasStandby, status.isTrue(0)) != status.isTrue(0)) {
            m_standbys.clear();
        }
        std::map<std::string, int> present;
        bool hasSynchronous = false;
        for (const auto& row : rows) {
            const RowReader cells(row);
            hasSynchronous = hasSynchronous || cells.raw(2) == "sync" || cells.raw(2) == "quorum";
            if (isStream(cells.raw(0), cells.raw(1))) {
                ++present[cells.text(0)];
            }
        }
        for (const auto& [name, count] : present) {
            if (m_standbys.size() < maxNames || m_standbys.contains(name)) {
                m_standbys[name] = std::max(m_standbys[name], count);
            }
        }
        for (const auto& [name, maximum] : m_standbys) {
            if (const auto lost = maximum - present[name]; lost > 0) {
                memberStatus.symptoms.push_back(
                    {"lostStandby", "", name,
                     maximum == 1
                         ? fmt::format("its stream to {} has ended", name)
                         : fmt::format("{} of its {} streams to {} ended", lost, maximum, name)});
            }
        }
        if (!status.isTrue(0) && status.isTrue(14) && !hasSynchronous) {
            memberStatus.symptoms.push_back(
                {"noSynchronous", "", "", "it has no synchronous standby"});
        }
    }

    static void readPrepared(const SqlRows& rows, State& state)
    {
        for (const auto& row : rows) {
            const RowReader cells(row);
            state.prepared[cells.text(0)] = {cells.text(1), cells.text(2), cells.text(3)};
            state.doubtTime = std::max<Duration>(
                state.doubtTime, std::chrono::floor<std::chrono::seconds>(cells.millis(4)));
        }
    }

    void readReplica(const std::vector<SqlRows>& tables, State& state, MemberStatus& status) const
    {
        const RowReader rest(tables[Third].front());
        state.store = storeIn(tables[First]);
        if (state.role == Role::Backup) {
            state.primary = m_resolve("127.0.0.1:" + rest.text(1));
            return;
        }
        std::istringstream history{std::string(rest.raw(2))};
        for (std::string line; std::getline(history, line);) {
            if (const auto tab = line.find('\t'); tab != std::string::npos) {
                state.forks[static_cast<std::uint64_t>(integerIn(line))] =
                    parseLsn(line.substr(tab + 1));
            }
        }
        PrimaryEvidence evidence{state.epoch};
        for (const auto& row : tables[Second]) {
            evidence.writes[integerIn(RowReader(row).raw(0))] = integerIn(RowReader(row).raw(1));
        }
        status.evidence = std::move(evidence);
    }

    void readShard(const std::vector<SqlRows>& tables, State& state, MemberStatus& status)
    {
        const RowReader sums(tables[Third].front());
        ShardEvidence evidence{.money = integerIn(sums.raw(2)), .accounts = integerIn(sums.raw(3))};
        m_snapshot = sums.raw(1);
        std::istringstream numbers{std::string(sums.raw(4))};
        for (TransactionId number = 0; numbers >> number;) {
            evidence.committed.push_back(number);
            m_outcomes[number] = Outcome::Committed;
        }
        std::map<std::string_view, TransactionId> owners; // keyed by PostgreSQL's xid
        std::map<TransactionId, Instant> since;
        for (const auto& row : tables[PreparedOnes]) {
            const RowReader cells(row);
            if (const auto number = transactionNamed(cells.raw(0)); number != 0) {
                evidence.prepared.insert(number);
                const auto known = m_since.try_emplace(number, m_loop.now() - cells.millis(4));
                if (m_outcomes.contains(number)) { // the transfer committed during this poll
                    state.prepared.erase(cells.text(0));
                } else {
                    state.branches[number] = {true, since[number] = known.first->second};
                    owners[cells.raw(5)] = number;
                }
            }
        }
        for (const auto& each : std::exchange(m_since, std::move(since))) {
            if (!evidence.prepared.contains(each.first)) {
                m_outcomes.try_emplace(each.first, Outcome::Aborted);
            }
        }
        readLocks(tables, owners, state);
        constexpr std::size_t maxOutcomes = 8;
        while (m_outcomes.size() > maxOutcomes) {
            m_outcomes.erase(m_outcomes.begin());
        }
        state.role = Role::Participant;
        state.inDoubt = static_cast<std::uint32_t>(state.prepared.size());
        state.doubtTime = state.inDoubt > 0 ? state.doubtTime : Duration();
        state.epoch = state.offset = 0; // the shards' positions cannot be compared
        state.outcomes = m_outcomes;
        state.money = evidence.money;
        state.store = storeIn(tables[Second]);
        status.evidence = std::move(evidence);
    }

    void readLocks(const std::vector<SqlRows>& tables,
                   std::map<std::string_view, TransactionId>& owners, State& state) const
    {
        std::vector<Work> waiters;
        for (const auto& row : tables[First]) {
            const RowReader cells(row);
            const auto message = messageOfSql(cells.raw(2));
            if (const auto* work = std::get_if<Work>(&message)) {
                owners[cells.raw(0)] = work->transaction;
                state.branches.try_emplace(work->transaction, Branch{false, m_loop.now()});
                if (cells.isTrue(1)) {
                    waiters.push_back(*work);
                }
            }
        }
        for (const auto& row : tables[Second]) {
            if (const auto owner = owners.find(RowReader(row).raw(2)); owner != owners.end()) {
                state.locks.push_back({owner->second, RowReader(row).text(0)});
            }
        }
        // A blocked transaction waits for the first of its accounts that it has not locked yet.
        for (const auto& work : waiters) {
            const auto requested = std::ranges::find_if(work.changes, [&](const auto& change) {
                return std::ranges::none_of(state.locks, [&](const RowLock& lock) {
                    return lock.transaction == work.transaction && lock.key == change.first;
                });
            });
            if (requested != work.changes.end()) {
                state.locks.push_back({work.transaction, requested->first, true});
            }
        }
    }

    IoLoop& m_loop;
    Address m_address;
    SqlConnection m_connection;
    MemberResolver m_resolve;
    ProbeTarget m_probed;
    Address m_sender; ///< the server from which this standby last streamed

    // Used only for a server that Lightcone did not start.
    DeniedObjects m_denied;
    Instant m_rightsAt{};
    /// The highest number of standbys seen with each name since the server's role last changed.
    std::map<std::string, int> m_standbys;
    bool m_wasStandby = false;
    bool m_isPhysical = false; ///< true if the server has ever been a standby or had a standby

    // Used only for a shard.
    std::string m_snapshot = "1:1:";
    std::map<TransactionId, Instant> m_since; ///< when each prepared transaction was prepared
    std::map<TransactionId, Outcome> m_outcomes;
};

} // namespace

std::unique_ptr<Probe> serverProbe(IoLoop& loop, const ConnectionConfig& contact,
                                   MemberResolver resolve, ProbeTarget probed)
{
    return std::make_unique<ServerProbe>(loop, contact, std::move(resolve), probed);
}

std::string unwatchedStreams(NodeId self, std::span<const describe::Value> newest)
{
    if (self.value > newest.size() || !newest[self.value - 1].exists()) {
        return {};
    }
    const auto own = describe::fromValue<State>(newest[self.value - 1]).value();
    auto count = streamsOf(own);
    if (own.role != Role::Backup) {
        count += std::ssize(own.subscribed) - std::ssize(own.sources);
    }
    for (const auto& other : newest) {
        if (other.exists()) {
            count -= std::ranges::count(other.find("sources")->children(), self,
                                        &describe::Value::asNode);
        }
    }
    return count > 0 ? fmt::format("the other end of {} of its streams", count) : "";
}

void completeFromPeers(State& own, std::span<const describe::Value> newest)
{
    own.sources.clear();
    if (own.primary && own.link == Link::Up) {
        own.sources.push_back(own.primary);
    }
    for (const auto& slot : own.subscribed) {
        if (const auto publisher = publisherOf(slot, own, newest)) {
            own.sources.push_back(publisher);
        }
    }
    std::optional<State> primary;
    for (const auto& each : newest) {
        if (each.exists() && each.find("role")->name() == "primary") {
            auto other = describe::fromValue<State>(each).value();
            if (other.database == own.database && (!primary || other.epoch > primary->epoch)) {
                primary = std::move(other);
            }
        }
    }
    if (!primary || primary->epoch < own.epoch) {
        return;
    }
    const auto fork = primary->forks.find(own.epoch);
    own.strays = own.epoch < primary->epoch
        && (own.role == Role::Primary
            || (fork != primary->forks.end() && own.offset > fork->second));
    if (own.role == Role::Backup && !own.strays) {
        own.lagBytes = std::max(own.lagBytes, distanceBehind(own.offset, primary->offset));
    }
}

} // namespace lightcone::real::systems::postgres
