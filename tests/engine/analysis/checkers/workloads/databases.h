#pragma once

#include "engine/analysis/checkers/transactions/transactions.h"
#include "engine/core/dice.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// Small databases that write histories, for tests and benchmarks.
namespace lightcone::analysis::checkers {

struct DatabasePlan
{
    ObjectKind objects = ObjectKind::Lists;
    Isolation isolation = Isolation::StrictSerializable; ///< the strongest model that holds
    std::size_t transactions = 100;
    std::uint64_t seed = 1;
    std::size_t clients = 5;
    std::size_t keys = 4; ///< the number of keys in use at a time
    int writesPerKey = 16;
};

/// Generates a history. At each turn, a random client begins a transaction, reads or writes,
/// commits, or learns the transaction's outcome.
class Database
{
public:
    explicit Database(const DatabasePlan& plan)
        : m_plan(plan)
        , m_dice(plan.seed)
        , m_keys(plan.keys)
        , m_clients(plan.clients)
        , m_cycle(forbiddenCycle(plan.isolation, CycleOrder::Data))
    {
        for (std::size_t i = 0; i < plan.clients; ++i) {
            m_clients[i].process = i;
        }
        for (std::size_t i = 0; i < plan.keys; ++i) {
            m_active.push_back(i);
        }
    }

    std::string history()
    {
        std::size_t begun = 0;
        for (std::size_t ended = 0; ended < m_plan.transactions;) {
            auto& client = m_clients[m_dice.below(m_clients.size())];
            auto& running = client.running;
            if (!running && !client.delayed.empty() && m_dice.chance(0.9)) {
                continue; // so that other clients' writes overtake the delayed ones
            }
            if (!running && begun < m_plan.transactions) {
                ++begun;
                running = begin(client);
                write(client.process, "invoke", *running);
            } else if (running && running->end == nullptr) {
                advance(client);
            } else if (running) {
                const bool unknown = m_dice.chance(0.05);
                write(client.process, unknown ? "info" : running->end, *running);
                client.process += unknown ? m_plan.clients : 0;
                running.reset();
                ++ended;
            }
        }
        return std::move(m_text);
    }

private:
    struct Element
    {
        int value = 0;
        std::uint64_t commit = 0;
    };

    struct Key
    {
        int given = 0; ///< the number of values written to the key
        std::vector<Element> elements{};
    };

    struct Access
    {
        std::size_t key = 0;
        int value = 0; ///< 0: a read
        std::vector<int> read{};
    };

    struct Running
    {
        std::vector<Access> accesses{};
        std::uint64_t snapshot = 0; ///< the newest commit that the transaction sees
        std::size_t done = 0;
        const char* end = nullptr;
    };

    struct Client
    {
        std::uint64_t process = 0;
        std::optional<Running> running{};
        std::uint64_t seen = 0; ///< the newest commit that the client has made or read
        /// Acknowledged writes that are not yet applied.
        std::vector<std::vector<Access>> delayed{};
    };

    [[nodiscard]] bool keeps(Isolation model) const { return implies(m_plan.isolation, model); }

    /// Returns the oldest snapshot that the isolation model allows, at most four commits old.
    [[nodiscard]] std::uint64_t snapshotFor(const Client& client) const
    {
        const auto old = m_commits - std::min<std::uint64_t>(m_commits, 4);
        return keeps(Isolation::StrongReadUncommitted)       ? m_commits
            : keeps(Isolation::StrongSessionReadUncommitted) ? std::max(old, client.seen)
                                                             : old;
    }

    void commit(const std::vector<Access>& accesses)
    {
        ++m_commits;
        for (const auto& each : accesses) {
            if (each.value != 0) {
                m_keys[each.key].elements.push_back({each.value, m_commits});
            }
        }
    }

    Running begin(Client& client)
    {
        // With session guarantees, a client applies its delayed writes before it continues.
        // Otherwise it applies them later, newest first.
        if (keeps(Isolation::StrongSessionReadUncommitted) || client.delayed.size() > 1) {
            for (; !client.delayed.empty(); client.delayed.pop_back()) {
                commit(client.delayed.back());
            }
        }
        Running running{{}, snapshotFor(client)};
        for (auto left = 1 + m_dice.below(4); left > 0; --left) {
            auto& key = m_active[m_dice.below(m_active.size())];
            if (m_keys[key].given == m_plan.writesPerKey) {
                key = m_keys.size();
                m_keys.emplace_back();
            }
            running.accesses.push_back({key, m_dice.chance(0.5) ? ++m_keys[key].given : 0});
        }
        return running;
    }

    /// Without first-committer-wins, only a transaction that has read its own write needs to fail.
    [[nodiscard]] bool conflicts(const Running& running) const
    {
        const auto& all = running.accesses;
        for (auto each = all.begin(); each != all.end(); ++each) {
            const auto& elements = m_keys[each->key].elements;
            const bool readAgain = std::any_of(each, all.end(), [&](const Access& later) {
                return later.key == each->key && later.value == 0;
            });
            if (each->value != 0 && !elements.empty() && elements.back().commit > running.snapshot
                && (readAgain || keeps(Isolation::SnapshotIsolation))) {
                return true;
            }
        }
        return false;
    }

    void advance(Client& client)
    {
        using enum Isolation;
        auto& running = *client.running;
        const bool writes = std::ranges::any_of(running.accesses, &Access::value);
        if (m_cycle == CycleKind::G2) {
            running.snapshot = writes ? m_commits : snapshotFor(client);
            while (running.done < running.accesses.size()) {
                perform(running);
            }
        } else if (running.done < running.accesses.size()) {
            running.snapshot = keeps(ReadAtomic) ? running.snapshot : m_commits;
            perform(running);
            return;
        }
        const bool fails = (keeps(ReadAtomic) && conflicts(running)) || m_dice.chance(0.1);
        running.end = fails ? "fail" : "ok";
        if (fails && keeps(ReadCommitted)) { // weaker models have no rollback
            return;
        }
        if (!keeps(ReadAtomic | RepeatableRead | StrongReadUncommitted)) {
            client.delayed.push_back(running.accesses);
            return;
        }
        commit(running.accesses);
        client.seen = writes ? m_commits : running.snapshot;
    }

    /// Below read atomic, a read does not show the transaction's own writes.
    void perform(Running& running)
    {
        auto& access = running.accesses[running.done++];
        if (access.value != 0) {
            return;
        }
        const auto& elements = m_keys[access.key].elements;
        const auto end = std::ranges::upper_bound(elements, running.snapshot, {}, &Element::commit);
        const bool all = m_plan.objects == ObjectKind::Lists || end == elements.begin();
        for (auto each = all ? elements.begin() : end - 1; each != end; ++each) {
            access.read.push_back(each->value);
        }
        for (std::size_t i = 0; keeps(Isolation::ReadAtomic) && i < running.done; ++i) {
            if (const auto& own = running.accesses[i]; own.key == access.key && own.value != 0) {
                access.read.push_back(own.value);
            }
        }
    }

    void write(std::uint64_t process, std::string_view type, const Running& running)
    {
        const bool lists = m_plan.objects == ObjectKind::Lists;
        m_text += fmt::format("{{:process {} :type :{} :f :txn :value [", process, type);
        for (const auto& each : running.accesses) {
            if (each.value != 0) {
                m_text += fmt::format("[:{} {} {}]", lists ? "append" : "w", each.key, each.value);
            } else if (each.read.empty() || type != "ok") {
                m_text += fmt::format("[:r {} nil]", each.key);
            } else if (lists) {
                m_text += fmt::format("[:r {} [{}]]", each.key, fmt::join(each.read, " "));
            } else {
                m_text += fmt::format("[:r {} {}]", each.key, each.read.back());
            }
        }
        m_text += "]}\n";
    }

    DatabasePlan m_plan;
    Dice m_dice;
    std::vector<Key> m_keys;
    std::vector<Client> m_clients;
    CycleKind m_cycle;
    std::vector<std::size_t> m_active;
    std::uint64_t m_commits = 0;
    std::string m_text;
};

/// Returns a history of clients that send to logs with sparse offsets, and poll them. At the end,
/// one client polls all remaining entries. Send number `lost` (from 1) is acknowledged but not
/// stored.
inline std::string logHistory(std::size_t operations, std::uint64_t seed, std::size_t lost = 0)
{
    Dice dice(seed);
    std::map<std::size_t, std::vector<std::pair<std::uint64_t, std::size_t>>> logs;
    std::map<std::size_t, std::uint64_t> offsets;
    std::map<std::pair<std::uint64_t, std::size_t>, std::size_t> places; // by process and key
    std::string text;
    const auto write = [&](std::uint64_t process, std::string_view f, const std::string& asked,
                           const std::string& answer) {
        text += fmt::format("{{:process {0} :type :invoke :f :{1} :value [[:{1} {2}]]}}\n"
                            "{{:process {0} :type :ok :f :{1} :value [[:{1} {3}]]}}\n",
                            process, f, asked, answer);
    };
    const auto poll = [&](std::uint64_t process, std::size_t key, std::size_t maximum) {
        std::string entries;
        for (auto& place = places[{process, key}]; place < logs[key].size() && maximum-- > 0;
             ++place) {
            entries += fmt::format("[{} {}]", logs[key][place].first, logs[key][place].second);
        }
        write(process, "poll", "", fmt::format("{{{} [{}]}}", key, entries));
    };
    std::size_t sends = 0;
    for (std::size_t i = 0; i < operations; ++i) {
        const auto key = i / 50 + dice.below(3);
        if (dice.chance(0.5)) {
            poll(dice.below(4), key, 1 + dice.below(5));
            continue;
        }
        const auto offset = offsets[key] += 1 + dice.below(3);
        if (++sends != lost) {
            logs[key].emplace_back(offset, sends);
        }
        write(dice.below(4), "send", fmt::format("{} {}", key, sends),
              fmt::format("{} [{} {}]", key, offset, sends));
    }
    for (const auto& each : offsets) {
        poll(0, each.first, operations);
    }
    return text;
}

} // namespace lightcone::analysis::checkers
