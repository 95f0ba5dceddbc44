#include "engine/real/systems/postgres/coordinator.h"

#include "engine/real/support/process/process.h"
#include "engine/real/systems/postgres/client.h"
#include "engine/real/systems/postgres/launch.h"
#include "engine/real/systems/postgres/sql_connection.h"
#include "engine/real/systems/postgres/statements.h"

#include <algorithm>
#include <fcntl.h>
#include <fmt/format.h>
#include <fstream>
#include <list>
#include <set>
#include <sstream>
#include <unistd.h>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

using node::Answer;

/// Coordinates two-phase commit. Handling a shard's response and sending a decision are separate
/// steps, so a scenario can crash the coordinator between them.
class Coordinator final : public Service
{
public:
    Coordinator(ServiceHost& host, const std::string& log, support::process::Descriptor appender)
        : m_host(host)
        , m_set(parametersOf(host.layout()))
        , m_log(std::move(appender))
    {
        recover(log);
    }

    [[nodiscard]] describe::Value state() const override
    {
        State state{.role = Role::Coordinator};
        for (const auto& [number, transaction] : m_transactions) {
            auto& shown = state.transactions[number] = {transaction.phase};
            for (const auto& [shard, branch] : transaction.branches) {
                shown.parts[shard] = branch.part;
            }
        }
        return describe::toValue(state);
    }

    void handleRequest(const node::Payload& payload, Done done) override
    {
        std::visit(
            [&](const auto& request) {
                if constexpr (requires { request.key; }) {
                    forward(payload, shardOf(request.key, m_set.shards), std::move(done));
                } else if constexpr (requires { request.amount; }) {
                    begin(request, std::move(done));
                } else {
                    refuse(done, "the coordinator is no server: expected a shard such as p1");
                }
            },
            node::payloadAs<Request>(payload));
    }

private:
    struct ShardBranch
    {
        Work work{};
        Part part{};
        std::unique_ptr<SqlConnection> connection{};
    };

    struct Transaction
    {
        Phase phase = Phase::Working;
        std::map<NodeId, ShardBranch> branches{};
        std::set<NodeId> awaited{}; ///< the shards that have not responded in this round
        std::string refusal{}; ///< the first reason to abort
        Done done{};
        RequestId request{};
    };

    struct Forwarder
    {
        NodeId shard;
        std::unique_ptr<Client> client;
        bool isBusy = false;
    };

    static void refuse(const Done& done, std::string reason)
    {
        done(Answer::Refused, node::makePayload(node::Refusal{std::move(reason)}));
    }

    [[nodiscard]] const std::string& nameOf(NodeId shard) const
    {
        return m_host.layout().siteOf(shard).member.name;
    }

    [[nodiscard]] ConnectionConfig contactOfShard(NodeId shard) const
    {
        return contactAt(m_host.layout(), m_host.portTo(shard), dataUser);
    }

    /// Restores the unfinished commits from the log. Its lines are "begin 7", "commit 7 2 3" and
    /// "end 7", where 7 is the transaction and 2 and 3 are its shards.
    void recover(const std::string& log)
    {
        std::istringstream file(log);
        for (std::string line; std::getline(file, line) && !file.eof();) {
            std::istringstream words(line);
            std::string kind;
            TransactionId number = 0;
            words >> kind >> number;
            m_newest = std::max(m_newest, number);
            for (std::uint32_t shard = 0; kind == "commit" && words >> shard;) {
                m_transactions[number].phase = Phase::Committing;
                m_transactions[number].branches[NodeId(shard)].part.agreed = true;
            }
            if (kind == "end") {
                m_transactions.erase(number);
            }
        }
        m_host.log(fmt::format("started; transactions so far: {}; commits to repeat: {}", m_newest,
                               m_transactions.size()));
        for (const auto& each : m_transactions) {
            m_host.scheduleStep({}, [this, number = each.first] { sendDecision(number); });
        }
        if (m_newest > 0) {
            beginSweeps();
        }
    }

    /// Appends a line to the log, and returns false on failure. After a failed write the log stays
    /// closed, because its last line may be incomplete.
    bool append(const std::string& line, node::Sync sync)
    {
        const bool forces = sync == node::Sync::Forced && m_set.fsync;
        if (!std::cmp_equal(::write(m_log.number(), line.data(), line.size()), line.size())) {
            m_log.close();
        } else if (forces) {
            ::fdatasync(m_log.number());
        }
        return m_log.isOpen();
    }

    /// Forwards a single-key request to its shard. Such a request needs no two-phase commit.
    void forward(const node::Payload& request, NodeId shard, Done done)
    {
        auto free = std::ranges::find_if(m_forwarders, [&](const Forwarder& each) {
            return each.shard == shard && !each.isBusy;
        });
        if (free == m_forwarders.end()) {
            free = m_forwarders.insert(free,
                                       {shard, dataClient(m_host.loop(), contactOfShard(shard))});
        }
        free->isBusy = true;
        auto reply = [this, shard, id = m_host.request(),
                      done = std::move(done)](Answer how, const node::PayloadPtr& what) {
            // A reason that starts with the shard's address is a connection error, not a response.
            const auto* refusal = node::payloadIf<node::Refusal>(what.get());
            if (refusal != nullptr
                && refusal->reason.starts_with(contactOfShard(shard).address.text())) {
                m_host.recordNoResponse(id, shard);
            }
            done(how, what);
        };
        free->client->sendRequest(
            request, m_set.lockTimeout + m_set.voteTimeout,
            [this, free, reply = std::move(reply)](Answer how, node::PayloadPtr what) {
                free->isBusy = false;
                m_host.scheduleStep({}, [reply, how, what = std::move(what)] { reply(how, what); });
            });
    }

    void takeRefusal(Transaction& transaction, NodeId shard, const SqlResult& answer)
    {
        transaction.refusal = answer.error.empty() ? "rolled back" : reasonOf(answer.code);
        if (!answer.error.empty() && answer.code.empty()) {
            m_host.recordNoResponse(transaction.request, shard);
        }
    }

    std::unique_ptr<SqlConnection> borrow(NodeId shard)
    {
        auto& idle = m_idle[shard];
        while (!idle.empty()) {
            auto connection = std::move(idle.back());
            idle.pop_back();
            if (connection->isOpen()) {
                return connection;
            }
        }
        return std::make_unique<SqlConnection>(m_host.loop(), contactOfShard(shard));
    }

    void call(SqlConnection& connection, std::string sql, Duration timeout,
              std::function<void(const SqlResult&)> step)
    {
        connection.execute(
            std::move(sql), timeout, [this, step = std::move(step)](SqlResult answer) {
                m_host.scheduleStep({}, [step, answer = std::move(answer)] { step(answer); });
            });
    }

    void begin(const Transfer& transfer, Done done)
    {
        if (!isAccountName(transfer.from) || !isAccountName(transfer.to)) {
            refuse(done, "expected accounts with names of up to 32 letters and digits");
            return;
        }
        const auto number = ++m_newest;
        if (!append(fmt::format("begin {}\n", number), node::Sync::Lazy)) {
            refuse(done, "the coordinator cannot write its log");
            return;
        }
        auto& transaction =
            m_transactions[number] = {.done = std::move(done), .request = m_host.request()};
        const auto add = [&](const std::string& account, std::int64_t amount) {
            auto& work = transaction.branches[shardOf(account, m_set.shards)].work;
            work.transaction = number;
            work.changes[account] += amount;
        };
        add(transfer.from, -std::int64_t{transfer.amount});
        add(transfer.to, transfer.amount);
        m_host.recordState();
        work(number, transaction.branches.begin()->first);
    }

    /// Runs the transaction's updates on one shard, and then continues with the next shard. All
    /// transactions lock rows in the order of shards and account names, so they cannot deadlock.
    void work(TransactionId number, NodeId shard)
    {
        auto& branch = m_transactions.at(number).branches.at(shard);
        branch.connection = borrow(shard);
        call(*branch.connection, sqlOf(branch.work), m_set.lockTimeout + m_set.voteTimeout,
             [this, number, shard](const SqlResult& answer) {
                 auto& transaction = m_transactions.at(number);
                 const auto next = transaction.branches.upper_bound(shard);
                 if (!answer.error.empty()) {
                     takeRefusal(transaction, shard, answer);
                     decide(number);
                 } else if (next != transaction.branches.end()) {
                     work(number, next->first);
                 } else {
                     collectVotes(number);
                 }
             });
    }

    void collectVotes(TransactionId number)
    {
        auto& transaction = m_transactions.at(number);
        transaction.phase = Phase::Collecting;
        m_host.recordState();
        for (auto& each : transaction.branches) {
            transaction.awaited.insert(each.first);
            call(*each.second.connection, sqlOf(Prepare{number}), m_set.voteTimeout,
                 [this, number, shard = each.first](const SqlResult& answer) {
                     takeVote(number, shard, answer);
                 });
        }
    }

    void takeVote(TransactionId number, NodeId shard, const SqlResult& answer)
    {
        auto& transaction = m_transactions.at(number);
        const bool agrees = answer.error.empty() && answer.tag == "PREPARE TRANSACTION";
        transaction.branches.at(shard).part.agreed = agrees;
        if (!agrees && transaction.refusal.empty()) {
            takeRefusal(transaction, shard, answer);
        }
        if (answer.isUncertain) {
            beginSweeps();
        }
        transaction.awaited.erase(shard);
        m_host.recordState();
        if (transaction.awaited.empty()) {
            m_host.scheduleStep({}, [this, number] { decide(number); });
        }
    }

    void decide(TransactionId number)
    {
        auto& transaction = m_transactions.at(number);
        auto line = fmt::format("commit {}", number);
        for (const auto& each : transaction.branches) {
            line += fmt::format(" {}", each.first.value);
        }
        if (transaction.refusal.empty() && !append(line + "\n", node::Sync::Forced)) {
            transaction.refusal = "the coordinator cannot write its log";
        }
        const bool commits = transaction.refusal.empty();
        transaction.phase = commits ? Phase::Committing : Phase::Aborting;
        m_host.recordState();
        if (commits) {
            m_host.recordWrite(node::makePayloadOf<Record>(CommitRecord{number}),
                               node::Sync::Forced);
        } else {
            m_host.log(fmt::format("T{} is aborted: {}", number, transaction.refusal));
        }
        m_host.scheduleStep({}, [this, number] { sendDecision(number); });
    }

    /// One round: sends the decision to the shards that have not confirmed it.
    void sendDecision(TransactionId number)
    {
        auto& transaction = m_transactions.at(number);
        const bool commits = transaction.phase == Phase::Committing;
        for (auto& each : transaction.branches) {
            auto& branch = each.second;
            const bool isOpen = branch.connection && branch.connection->isOpen();
            if (!branch.part.agreed && !(isOpen && branch.connection->isInTransaction())) {
                branch.part.confirmed = true;
            }
            if (branch.part.confirmed) {
                continue;
            }
            branch.connection = isOpen ? std::move(branch.connection) : borrow(each.first);
            transaction.awaited.insert(each.first);
            call(*branch.connection,
                 commits ? sqlOf(Commit{number}) : sqlOf(Abort{number}, branch.part.agreed),
                 m_set.voteTimeout, [this, number, shard = each.first](const SqlResult& answer) {
                     takeConfirmation(number, shard, answer);
                 });
        }
        if (transaction.awaited.empty()) {
            endRound(number);
        }
    }

    void takeConfirmation(TransactionId number, NodeId shard, const SqlResult& answer)
    {
        auto& transaction = m_transactions.at(number);
        const bool isGone = answer.code == undefinedObject;
        transaction.branches.at(shard).part.confirmed = answer.error.empty() || isGone;
        if (isGone) {
            m_host.log(
                fmt::format("{} no longer has T{}: an earlier attempt or a person has ended it",
                            nameOf(shard), number));
        }
        transaction.awaited.erase(shard);
        m_host.recordState();
        if (transaction.awaited.empty()) {
            endRound(number);
        }
    }

    /// Ends a round of sending the decision. A commit is resent until all shards have confirmed it.
    /// An abort is not resent; the sweeps roll back any branch that is still prepared.
    void endRound(TransactionId number)
    {
        auto& transaction = m_transactions.at(number);
        const bool commits = transaction.phase == Phase::Committing;
        const auto done = std::exchange(transaction.done, {});
        const auto reply = commits
            ? node::makePayloadOf<Reply>(Committed{number})
            : node::makePayloadOf<Reply>(Aborted{number, transaction.refusal});
        const bool isConfirmed = std::ranges::all_of(
            transaction.branches, [](const auto& each) { return each.second.part.confirmed; });
        if (commits && !isConfirmed) {
            m_host.scheduleStep(m_set.retry, [this, number] { sendDecision(number); });
        } else {
            if (!isConfirmed) {
                beginSweeps();
            }
            forget(number, commits);
        }
        if (done) {
            done(Answer::Done, reply);
        }
    }

    void forget(TransactionId number, bool commits)
    {
        for (auto& [shard, branch] : m_transactions.at(number).branches) {
            if (branch.connection && !branch.connection->isInTransaction()) {
                m_idle[shard].push_back(std::move(branch.connection));
            }
        }
        m_transactions.erase(number);
        m_host.recordState();
        if (commits && append(fmt::format("end {}\n", number), node::Sync::Lazy)) {
            m_host.recordWrite(node::makePayloadOf<Record>(EndRecord{number}), node::Sync::Lazy);
        }
    }

    /// Starts polling each shard for prepared transactions that must be rolled back, because a
    /// shard never asks for a decision. The sweeps never stop: a delayed PREPARE can arrive at any
    /// time.
    void beginSweeps()
    {
        for (std::uint32_t i = 0; i < m_set.shards; ++i) {
            const NodeId shard(i + 2);
            if (m_sweepers.try_emplace(shard, m_host.loop(), contactOfShard(shard)).second) {
                m_host.scheduleStep({}, [this, shard] { sweep(shard); });
            }
        }
    }

    void sweep(NodeId shard)
    {
        // Note the open transactions before asking, because one may end while the response is in
        // flight, and must not be mistaken for an orphan.
        std::set<TransactionId> open;
        for (const auto& each : m_transactions) {
            open.insert(each.first);
        }
        call(m_sweepers.at(shard), sqlOf(AskPrepared{}), m_set.voteTimeout,
             [this, shard, open = std::move(open), newest = m_newest](const SqlResult& answer) {
                 for (const auto& row :
                      answer.results.empty() ? SqlRows() : answer.results.front()) {
                     const auto number = transactionNamed(row.at(0));
                     if (number != 0 && number <= newest && !open.contains(number)) {
                         presumeAbort(shard, number);
                         return;
                     }
                 }
                 m_host.scheduleStep(m_set.retry, [this, shard] { sweep(shard); });
             });
    }

    void presumeAbort(NodeId shard, TransactionId number)
    {
        m_host.log(
            fmt::format("{} has prepared T{}, for which no commit is logged: rolling it back",
                        nameOf(shard), number));
        call(m_sweepers.at(shard), sqlOf(Abort{number}, true), m_set.voteTimeout,
             [this, shard](const SqlResult& answer) {
                 m_host.scheduleStep(answer.error.empty() ? Duration() : m_set.retry,
                                     [this, shard] { sweep(shard); });
             });
    }

    ServiceHost& m_host;
    Parameters m_set;
    support::process::Descriptor m_log;
    TransactionId m_newest = 0;
    std::map<TransactionId, Transaction> m_transactions;
    std::map<NodeId, std::vector<std::unique_ptr<SqlConnection>>> m_idle;
    std::map<NodeId, SqlConnection> m_sweepers;
    std::list<Forwarder> m_forwarders;
};

} // namespace

Result<std::unique_ptr<Service>> startCoordinator(ServiceHost& host)
{
    const auto log = host.site().folder / "decisions.log";
    support::process::Descriptor appender(
        ::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
    if (!appender.isOpen()) {
        return fail("'" + log.string() + "' cannot be written");
    }
    // Discard a last line that has no newline. It is a partial write, caused by a full disk.
    std::ostringstream text;
    text << std::ifstream(log).rdbuf();
    if (::ftruncate(appender.number(), static_cast<off_t>(text.str().rfind('\n') + 1)) != 0) {
        return fail("'" + log.string() + "' cannot be truncated");
    }
    return std::unique_ptr<Service>(
        std::make_unique<Coordinator>(host, text.str(), std::move(appender)));
}

} // namespace lightcone::real::systems::postgres
